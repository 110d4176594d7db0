package dev.drydock.live.program;

import dev.drydock.engine.balance.Priorities;
import dev.drydock.engine.server.Discipline;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.process.Events;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;

/**
 * Processes for practice that run as threads of this Java machine. They listen on fixed ports of loopback, so they need a
 * container of their own.
 */
final class LoopbackProcesses implements AutoCloseable {
    static final Address BALANCER = local(7_004);
    static final long MILLI = 1_000_000;

    private static final Address SERVER = local(7_003);
    private static final String TOKEN = "no secret at all";
    private static final int FIRST_CONTROL_PORT = 7_010;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long WATCHDOG_NANOS = 30_000_000_000L;
    private static final int ATTEMPTS = 1_000;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Address> controls = new ArrayList<>();

    /** Returns the plan of the next process. */
    ProcessPlan plan(ProcessPart part) {
        return new ProcessPlan(
                "rehearsal", "p", TOKEN, local(FIRST_CONTROL_PORT + controls.size()), WATCHDOG_NANOS, part);
    }

    /** Starts a process, and lets its run begin. */
    void start(ProcessPlan plan) throws InterruptedException {
        controls.add(plan.control());
        Events events = new Events(plan.name(), new PrintStream(PrintStream.nullOutputStream()));
        Thread.ofPlatform().daemon().start(new FutureTask<>(() -> Main.run(plan, events)));
        for (int i = 0; i < ATTEMPTS && !begins(plan.control()); i++) {
            Thread.sleep(20);
        }
    }

    private boolean begins(Address control) throws InterruptedException {
        return ask(control, "/control/begin", "{\"at\":" + System.nanoTime() + "}")
                .isPresent();
    }

    /** Returns the control ports in the order of the starts. */
    List<Address> controls() {
        return List.copyOf(controls);
    }

    static Address local(int port) {
        return new Address("127.0.0.1", port);
    }

    static ServerPart server(ServerPart.Manner manner) {
        return new ServerPart(
                "api",
                0,
                SERVER,
                1,
                1,
                Optional.empty(),
                Discipline.FIFO,
                manner,
                ServerPart.PacePlan.STEADY,
                Delays.of(MILLI),
                Optional.empty(),
                1_000 * MILLI,
                List.of(),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                CallsPlan.NONE);
    }

    static BalancerPart balancer(String policy, Delays latency) {
        return new BalancerPart(
                "api",
                0,
                1,
                0,
                List.of(),
                BALANCER,
                policy,
                null,
                List.of(new BalancerPart.ServerPlace("s1", SERVER, 1, 0, 1, latency)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BalancerPart.ProbePlan.FREE,
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                Priorities.NONE,
                true);
    }

    /** Returns clients that send this many short requests, one in each millisecond. */
    static TrafficPart traffic(int requests) {
        Longs zeros = Longs.of(new long[requests]);
        Longs arrivals =
                Longs.of(LongStream.range(0, requests).map(i -> i * MILLI).toArray());
        Longs works =
                Longs.of(LongStream.range(0, requests).map(i -> MILLI / 50).toArray());
        TrafficPart.Script script = new TrafficPart.Script(0, arrivals, Longs.NONE, works, zeros, zeros, zeros);
        return new TrafficPart("api", script, requests * MILLI, List.of(BALANCER), WATCHDOG_NANOS, LoadBounds.DEFAULT);
    }

    /** Sends a request. Returns the answer if its status is 200; at first the ports are not open yet. */
    Optional<String> ask(Address at, String path, String body) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + at + path))
                .header("Authorization", "Bearer " + TOKEN)
                .timeout(PATIENCE);
        try {
            HttpRequest built = body.isEmpty()
                    ? request.build()
                    : request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
            return Optional.of(http.send(built, BodyHandlers.ofString()))
                    .filter(answer -> answer.statusCode() == 200)
                    .map(HttpResponse::body);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Closes the client; the processes go on until they are stopped. */
    @Override
    public void close() {
        http.close();
    }
}
