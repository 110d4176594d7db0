package dev.drydock.live.fleet;

import dev.drydock.live.fleet.ProcessFleet.Port;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Common helpers for tests of fleets: specifications for {@link Echo} processes, and requests to them. */
public final class EchoProcesses {
    private static final String TOKEN = "sixteen characters";
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofMillis(500);

    private EchoProcesses() {}

    /** Describes a process with this time-out of its watchdog. */
    public static FleetProcessSpec spec(ProcessFleet fleet, String run, int index, long watchdogNanos) {
        NodePart part = new NodePart(
                1,
                "raft",
                Plans.json().createObjectNode(),
                List.of(1),
                new TreeMap<>(Map.of(1, fleet.address(index, Port.PEER))),
                new TreeMap<>(Map.of(1, fleet.address(index, Port.CLIENT))),
                new TreeMap<>(),
                new Security(Security.Mode.PLAIN, ""),
                fleet.folder(index),
                0,
                NodePart.ClockPlan.TRUE,
                false,
                0,
                false,
                0,
                0);
        ProcessPlan plan =
                new ProcessPlan(run, "n" + (index + 1), TOKEN, fleet.address(index, Port.CONTROL), watchdogNanos, part);
        return new FleetProcessSpec(index, plan, 0, 256L << 20, 64L << 20, Optional.empty(), Optional.empty());
    }

    /** Returns true if a process answers; false if it refuses or breaks the connection. */
    public static boolean answers(ProcessFleet fleet, int index, String path) {
        return answers(fleet, index, path, HangGuard.DURATION);
    }

    /** Returns true if a process does not answer for a moment. */
    public static boolean isSilent(ProcessFleet fleet, int index) {
        return !answers(fleet, index, "/control/heartbeat", SILENCE);
    }

    private static boolean answers(ProcessFleet fleet, int index, String path, Duration patience) {
        try (HttpClient http = HttpClient.newBuilder().connectTimeout(CONNECT).build()) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + fleet.address(index, Port.CONTROL) + path))
                    .header("Authorization", "Bearer " + TOKEN)
                    .timeout(patience)
                    .build();
            return http.send(request, BodyHandlers.ofString()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns true if a connection can be opened. */
    public static boolean connects(ProcessFleet fleet, int index) {
        try (Socket socket = new Socket()) {
            socket.connect(fleet.address(index, Port.CONTROL).socketAddress(), 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until a condition holds; returns false if that takes too long. */
    public static boolean eventually(BooleanSupplier so) {
        return HangGuard.eventually(so);
    }
}
