package dev.drydock.live.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.NodePart.ClockPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.Watchdog;
import dev.drydock.live.service.HangGuard;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A group of nodes inside one process, each with its ports on loopback, and a client for it. */
final class NodeProcessGroup implements AutoCloseable {
    static final String TOKEN = "a-token-of-enough-characters";
    /** Time-out of the first attempt: a leader that was replaced may never answer. It doubles after each time-out. */
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    final SortedMap<Integer, Address> clients = new TreeMap<>();
    final SortedMap<Integer, Address> peers = new TreeMap<>();
    private final SortedMap<Integer, Address> controls = new TreeMap<>();
    private final SortedMap<Integer, Member> running = new TreeMap<>();
    private final Map<Integer, ByteArrayOutputStream> voices = new TreeMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Settings settings;
    private int hint = 1;

    /** Settings of a group. */
    record Settings(
            String protocol,
            JsonNode options,
            int count,
            Path folder,
            BiFunction<ProcessContext, NodePart, NodeEnvironment> ground,
            int initialLog,
            boolean trace) {

        static Settings of(
                String protocol, Path folder, BiFunction<ProcessContext, NodePart, NodeEnvironment> environment) {
            return new Settings(protocol, Plans.json().createObjectNode(), 3, folder, environment, 0, true);
        }

        Settings with(ObjectNode given) {
            return new Settings(protocol, given, count, folder, ground, initialLog, trace);
        }

        Settings holding(int entries) {
            return new Settings(protocol, options, count, folder, ground, entries, trace);
        }

        Settings untraced() {
            return new Settings(protocol, options, count, folder, ground, initialLog, false);
        }
    }

    private record Member(NodeProcess<?, ?> node, ControlPort control, Events events, PrometheusRegistry metrics) {}

    /** An HTTP answer. */
    record HttpAnswer(int status, JsonNode json) {}

    NodeProcessGroup(Settings settings) throws IOException {
        this.settings = settings;
        for (int i = 1; i <= settings.count(); i++) {
            clients.put(i, TestPorts.next());
            peers.put(i, TestPorts.next());
            controls.put(i, TestPorts.next());
            voices.put(i, new ByteArrayOutputStream());
        }
    }

    /** Starts all nodes and begins the run. */
    NodeProcessGroup begun() throws IOException, InterruptedException {
        for (int i = 1; i <= settings.count(); i++) {
            start(i);
        }
        for (int i = 1; i <= settings.count(); i++) {
            assertThat(control(i, "/control/begin", "{\"at\":" + System.nanoTime() + "}")
                            .status())
                    .isEqualTo(200);
        }
        return this;
    }

    NodePart part(int self) {
        return new NodePart(
                self,
                settings.protocol(),
                settings.options(),
                IntStream.rangeClosed(1, settings.count()).boxed().toList(),
                peers,
                clients,
                new TreeMap<>(),
                new Security(
                        Security.Mode.MAC, Base64.getEncoder().encodeToString(TOKEN.getBytes(StandardCharsets.UTF_8))),
                settings.folder().resolve("n" + self).toString(),
                settings.initialLog(),
                ClockPlan.TRUE,
                settings.trace(),
                0,
                false,
                0,
                0);
    }

    /** Starts a node. */
    void start(int self) throws IOException {
        Events events = new Events("n" + self, new PrintStream(voices.get(self), true, StandardCharsets.UTF_8));
        ControlPort control =
                new ControlPort(controls.get(self), TOKEN, new Watchdog(HangGuard.NANOS, () -> {}), events);
        ProcessPlan plan = new ProcessPlan("test", "n" + self, TOKEN, controls.get(self), HangGuard.NANOS, part(self));
        PrometheusRegistry metrics = new PrometheusRegistry();
        ProcessContext context = new ProcessContext(plan, events, control, metrics, (status, why) -> {});
        running.put(
                self,
                new Member(
                        NodeProcess.start(context, part(self), settings.ground().apply(context, part(self))),
                        control,
                        events,
                        metrics));
    }

    /** Ends a node without notifying others. */
    void kill(int self) {
        Member member = running.remove(self);
        member.node().close();
        member.control().close();
        member.events().close();
    }

    /** Returns all events of a node so far. */
    List<LiveEvent> events(int self) {
        return voices.get(self)
                .toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> Plans.json().readValue(line, LiveEvent.class))
                .toList();
    }

    /** Waits until a node has emitted at least this number of events of one kind, and returns them all. */
    List<LiveEvent> awaitEvents(int self, LiveEvent.What what, int least) {
        await(
                least + " events " + what + " of n" + self,
                () -> events(self, what).size() >= least);
        return events(self, what);
    }

    private List<LiveEvent> events(int self, LiveEvent.What what) {
        return events(self).stream().filter(event -> event.what() == what).toList();
    }

    /** Waits until a condition holds. */
    static void await(String what, BooleanSupplier condition) {
        HangGuard.await(what, condition);
    }

    /** Waits until a node reports to be the leader, and returns it. */
    int leader() {
        int[] found = new int[1];
        await("a leader", () -> {
            found[0] = running.keySet().stream()
                    .filter(node -> status(node).path("role").asString("").equals("LEADER"))
                    .findFirst()
                    .orElse(0);
            return found[0] != 0;
        });
        return found[0];
    }

    /** Returns the node that accepted the last request of {@link #eventually}. */
    int lastAnswered() {
        return hint;
    }

    JsonNode status(int node) {
        return get(clients.get(node), "/status").json();
    }

    /** Writes a value through any node, and checks that it is acknowledged. */
    void put(long session, long sequence, String key, String value) {
        HttpAnswer heard = eventually(
                "/kv/put",
                Plans.json()
                        .createObjectNode()
                        .put("session", session)
                        .put("sequence", sequence)
                        .put("key", key)
                        .put("value", value));
        assertThat(heard.json().path("stored").asBoolean()).isTrue();
    }

    /** Reads a value through any node; null if there is none. */
    String get(String key) {
        return eventually("/kv/get", Plans.json().createObjectNode().put("key", key))
                .json()
                .path("value")
                .asString(null);
    }

    /** Sends a request to one node after the other until one accepts it. */
    HttpAnswer eventually(String path, JsonNode body) {
        HttpAnswer[] last = new HttpAnswer[1];
        Duration[] patience = {ATTEMPT};
        await("an answer to " + path, () -> {
            if (!running.containsKey(hint)) {
                hint = hint % settings.count() + 1;
                return false;
            }
            last[0] = ask(hint, path, body.toString(), patience[0]);
            if (last[0].status() == 0) {
                patience[0] = patience[0].multipliedBy(2);
            }
            if (last[0].status() == 421 && last[0].json().path("leader").isString()) {
                hint = Integer.parseInt(last[0].json().path("leader").asString().substring(1));
            } else if (last[0].status() != 200) {
                hint = hint % settings.count() + 1;
            }
            return last[0].status() == 200;
        });
        return last[0];
    }

    /** Sends a request to one node, and waits for its answer. */
    HttpAnswer ask(int node, String path, String body) {
        return ask(node, path, body, HangGuard.DURATION);
    }

    private HttpAnswer ask(int node, String path, String body, Duration patience) {
        return send(request(clients.get(node), path).timeout(patience).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpAnswer control(int node, String path, String body) {
        return send(request(controls.get(node), path)
                .header("Authorization", "Bearer " + TOKEN)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpAnswer administrate(int node, String token, String body) {
        return send(request(clients.get(node), "/admin/members")
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Returns a node's Prometheus metrics. */
    String metrics(int node) {
        try {
            PrometheusTextFormatWriter format = PrometheusTextFormatWriter.create();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            format.write(out, running.get(node).metrics().scrape());
            return out.toString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private HttpAnswer get(Address at, String path) {
        return send(request(at, path).GET());
    }

    private static HttpRequest.Builder request(Address at, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + at + path)).timeout(HangGuard.DURATION);
    }

    private HttpAnswer send(HttpRequest.Builder request) {
        try {
            HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            JsonNode json = response.body().length == 0
                    ? Plans.json().createObjectNode()
                    : Plans.json().readTree(response.body());
            return new HttpAnswer(response.statusCode(), json);
        } catch (IOException e) {
            return new HttpAnswer(0, Plans.json().createObjectNode().put("error", String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::kill);
        http.close();
    }
}
