package dev.drydock.live.service;

import dev.drydock.engine.balance.Priorities;
import dev.drydock.engine.server.Discipline;
import dev.drydock.live.balancer.BalancerProcess;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.ProbePlan;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ServerPart.Manner;
import dev.drydock.live.plan.ServerPart.PacePlan;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.Watchdog;
import dev.drydock.live.server.ServerProcess;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/** Starts servers and balancers of a test, and ends them when it is closed. */
public final class TestServers {
    public static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private final Deque<Ending> open = new ArrayDeque<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Ends a component. */
    @FunctionalInterface
    public interface Ending {
        void end() throws Exception;
    }

    /** A process of a test with its ports and events. */
    public record TestProcess(
            Address at, Address control, ByteArrayOutputStream told, PrometheusRegistry metrics, Ending part) {
        public void kill() throws Exception {
            part.end();
        }
    }

    /**
     * Returns a server with one core of speed 1 that sleeps, and does 1 ms of work for requests that do not specify it.
     */
    public static ServerPart server(int number) throws IOException {
        return new ServerPart(
                "api",
                number,
                TestPorts.next(),
                1,
                1,
                Optional.empty(),
                Discipline.FIFO,
                Manner.SLEEP,
                PacePlan.STEADY,
                Delays.of(1_000_000),
                Optional.empty(),
                1_000_000_000L,
                List.of(),
                HttpLimits.DEFAULT,
                7 + number,
                Optional.empty(),
                CallsPlan.NONE);
    }

    /** Returns a balancer for these servers. */
    public static BalancerPart balancer(String policy, List<ServerPart> servers) throws IOException {
        return among(policy, places(servers));
    }

    /** Returns a balancer for servers at these addresses. */
    public static BalancerPart among(String policy, List<ServerPlace> places) throws IOException {
        return new BalancerPart(
                "api",
                0,
                1,
                0,
                List.of(),
                TestPorts.next(),
                policy,
                null,
                places,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                ProbePlan.FREE,
                HttpLimits.DEFAULT,
                11,
                Optional.empty(),
                Priorities.NONE,
                true);
    }

    public static List<ServerPlace> places(List<ServerPart> servers) {
        return servers.stream()
                .map(server -> new ServerPlace(server.name(), server.address(), 1, 0, server.speed(), Delays.NONE))
                .toList();
    }

    /** Starts this number of default servers. */
    public List<ServerPart> servers(int count) throws Exception {
        List<ServerPart> parts = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            parts.add(server(number));
            start(parts.getLast());
        }
        return parts;
    }

    /** Starts a process, after its plan was converted to JSON and back, as on its way to a container. */
    public TestProcess start(ProcessPart part) throws Exception {
        Address control = TestPorts.next();
        ProcessPlan plan = Plans.json()
                .readValue(
                        Plans.write(new ProcessPlan("d-test", "p", TOKEN, control, 60_000_000_000L, part)),
                        ProcessPlan.class);
        PrometheusRegistry metrics = new PrometheusRegistry();
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        Events events = new Events("p", new PrintStream(told, true, StandardCharsets.UTF_8));
        ControlPort port = new ControlPort(control, TOKEN, new Watchdog(1, () -> {}), events);
        open.push(events::close);
        open.push(port::close);
        ProcessContext context = new ProcessContext(plan, events, port, metrics, (status, why) -> {});
        AutoCloseable started = plan.part() instanceof ServerPart server
                ? ServerProcess.start(context, server)
                : BalancerProcess.start(context, (BalancerPart) plan.part());
        AtomicBoolean ended = new AtomicBoolean();
        Ending once = () -> {
            if (!ended.getAndSet(true)) {
                started.close();
            }
        };
        open.push(once);
        Address at =
                plan.part() instanceof ServerPart server ? server.address() : ((BalancerPart) plan.part()).address();
        return new TestProcess(at, control, told, metrics, once);
    }

    /** Sends a request with this amount of work. */
    public CompletableFuture<HttpResponse<String>> work(Address at, long nanos, String... headers) {
        return work(at, Long.toString(nanos), headers);
    }

    /** Sends a request with separate work for each attempt: numbers separated by commas. */
    public CompletableFuture<HttpResponse<String>> work(Address at, String nanos, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + at + "/work"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .timeout(HangGuard.DURATION)
                .header("x-drydock-work", nanos);
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    public HttpResponse<String> read(Address at, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + at + path))
                .timeout(HangGuard.DURATION)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a command to a control port. */
    public JsonNode control(TestProcess process, String path, String body) throws Exception {
        HttpResponse<String> answer = controlled(process, path, body, TOKEN);
        if (answer.statusCode() != 200) {
            throw new IllegalArgumentException(answer.body());
        }
        return Plans.json().readTree(answer.body());
    }

    public HttpResponse<String> controlled(TestProcess process, String path, String body, String token)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + process.control() + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + token)
                .timeout(HangGuard.DURATION)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Returns a counter from {@code /control/measured}; 0 if it is missing. */
    public long counter(TestProcess process, String name) {
        try {
            return control(process, "/control/measured", "")
                    .path("counters")
                    .path(name)
                    .asLong(0);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until a condition holds. */
    public static void await(BooleanSupplier holds) {
        HangGuard.await("a condition", holds);
    }

    /** Waits until a counter has at least this value. */
    public void awaitCounter(TestProcess process, String name, long least) {
        HangGuard.await(name + " to reach " + least, () -> counter(process, name) >= least);
    }

    /** Ends all processes. */
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().end();
        }
        client.close();
    }
}
