package dev.drydock.live.program;

import dev.drydock.engine.server.Discipline;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.NodePart.ClockPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.process.Events;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;

/**
 * Runs one process of each kind for a moment, all in this Java machine. It uses most classes that processes need, so
 * that the Java machine can archive them when it exits. From then on processes start faster, and their first requests
 * do not pile up while classes are loaded. It runs in a container without a network, where every port is free.
 */
public final class TrainingRun {
    private static final String TOKEN = "no secret at all";
    private static final int FIRST_CONTROL_PORT = 7_010;
    private static final Address PEERS = local(7_001);
    private static final Address CLIENTS = local(7_002);
    private static final Address SERVER = local(7_003);
    private static final Address BALANCER = local(7_004);
    private static final long MILLI = 1_000_000;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long WATCHDOG_NANOS = 30_000_000_000L;
    private static final int ATTEMPTS = 1_000;
    private static final int REQUESTS = 5;

    private TrainingRun() {}

    /**
     * Runs the processes and exits.
     *
     * @param args a folder for its files
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        List<Address> controls = new ArrayList<>();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (ProcessPart part : List.of(node(folder), server(), balancer(), traffic())) {
                Address control = local(FIRST_CONTROL_PORT + controls.size());
                controls.add(control);
                Path file = folder.resolve("plan.json");
                Files.write(file, Plans.write(new ProcessPlan("rehearsal", "p", TOKEN, control, WATCHDOG_NANOS, part)));
                start(Plans.read(file));
                String begin = "{\"at\":" + System.nanoTime() + "}";
                for (int i = 0; i < ATTEMPTS && !ask(http, control, "/control/begin", begin); i++) {
                    Thread.sleep(20);
                }
            }
            for (int i = 0; i < REQUESTS; i++) {
                ask(http, CLIENTS, "/kv/put", "{\"key\":\"k\",\"value\":\"v\"}");
                ask(http, CLIENTS, "/kv/get", "{\"key\":\"k\"}");
                ask(http, BALANCER, "/work", "");
            }
            for (Address control : controls) {
                for (String path : List.of("/control/measured", "/control/progress", "/control/result", "/metrics")) {
                    ask(http, control, path, "");
                }
            }
        }
        System.exit(0);
    }

    private static void start(ProcessPlan plan) {
        Events events = new Events(plan.name(), new PrintStream(PrintStream.nullOutputStream()));
        Thread.ofPlatform().daemon().start(new FutureTask<>(() -> Main.run(plan, events)));
    }

    private static Address local(int port) {
        return new Address("127.0.0.1", port);
    }

    private static NodePart node(Path folder) {
        return new NodePart(
                1,
                "raft",
                Plans.json().createObjectNode(),
                List.of(1),
                new TreeMap<>(Map.of(1, PEERS)),
                new TreeMap<>(Map.of(1, CLIENTS)),
                new TreeMap<>(),
                new Security(Security.Mode.PLAIN, ""),
                folder.toString(),
                0,
                ClockPlan.TRUE,
                false);
    }

    private static ServerPart server() {
        return new ServerPart(
                "api",
                0,
                SERVER,
                1,
                1,
                Optional.empty(),
                Discipline.FIFO,
                ServerPart.Manner.SLEEP,
                ServerPart.PacePlan.STEADY,
                Delays.of(MILLI),
                Optional.empty(),
                1_000 * MILLI,
                List.of(),
                HttpLimits.DEFAULT,
                1);
    }

    /** Its policy also sends probes. */
    private static BalancerPart balancer() {
        return new BalancerPart(
                "api",
                0,
                1,
                0,
                List.of(),
                BALANCER,
                "prequal",
                null,
                List.of(new BalancerPart.ServerPlace("s1", SERVER, 1, 0, 1, Delays.of(MILLI))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BalancerPart.ProbePlan.FREE,
                HttpLimits.DEFAULT,
                1);
    }

    private static TrafficPart traffic() {
        Longs zero = Longs.of(0);
        TrafficPart.Script one = new TrafficPart.Script(0, zero, Longs.NONE, Longs.of(MILLI), zero, zero, zero);
        return new TrafficPart("api", one, MILLI, List.of(BALANCER), WATCHDOG_NANOS, LoadBounds.DEFAULT);
    }

    /** Sends a request. Returns true if it was answered with 200; at first the ports are not open yet. */
    private static boolean ask(HttpClient http, Address at, String path, String body) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + at + path))
                .header("Authorization", "Bearer " + TOKEN)
                .timeout(PATIENCE);
        try {
            HttpRequest built = body.isEmpty()
                    ? request.build()
                    : request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
            return http.send(built, BodyHandlers.ofString()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
