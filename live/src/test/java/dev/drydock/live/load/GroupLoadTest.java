package dev.drydock.live.load;

import static dev.drydock.live.load.Runs.MILLI;
import static dev.drydock.live.load.Runs.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.HistoryChecks;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.node.NodeProcess;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.NodePart.ClockPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.Patience;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.Watchdog;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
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
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controls a load generator through its control port, with a real group, all in this process. */
class GroupLoadTest {
    private static final String TOKEN = "a-token-of-enough-characters";
    private static final int LONGEST_VALUE = 1 << 20;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    @Tag("simulation")
    void theHistoryOfARealGroupIsLinearizableAndEveryKeyIsReadAtTheEnd(@TempDir Path folder) throws Exception {
        SortedMap<Integer, Address> clients = ports(3);
        SortedMap<Integer, Address> peers = ports(3);
        List<AutoCloseable> running = new ArrayList<>();
        Address control = ports(1).get(1);
        try {
            for (int node : clients.keySet()) {
                running.add(node(node, clients, peers, folder));
            }
            StoreLoadPart part = Runs.part(
                    Runs.open(300, 5 * MILLI),
                    2 * SECOND,
                    new Patience(5 * SECOND, HangGuard.NANOS, HangGuard.NANOS),
                    clients.get(1),
                    clients.get(2),
                    clients.get(3));
            running.add(
                    process("load", control, part, (context, it) -> LoadProcesses.start(context, (StoreLoadPart) it)));

            assertThat(ask(control, "/control/begin", "{\"at\":" + (System.nanoTime() + 100 * MILLI) + "}"))
                    .isEqualTo("{}");
            HangGuard.await("the end of the load", () -> isOver(control));
            assertThat(Plans.json().readTree(ask(control, "/control/final-reads", "{}")))
                    .isEqualTo(Plans.json().readTree("{\"keys\":5,\"answered\":5}"));
            LoadResults results = LoadResults.parse(
                    ask(control, "/control/result", "").lines().toList());

            assertThat(results.operations()).hasSize(300);
            assertThat(results.operations()).anyMatch(each -> each.operation().outcome() == Outcome.OK);
            assertThat(results.finalReads()).hasSize(5);
            Verdict verdict = HistoryChecks.linearizable(Runs.history(results));
            assertThat(verdict.status()).as(verdict.detail()).isNotEqualTo(Verdict.Status.BROKEN);
        } finally {
            for (AutoCloseable each : running.reversed()) {
                each.close();
            }
            http.close();
        }
    }

    @Test
    @Tag("simulation")
    void aNodeServesTheLongestRequestOfItsClients(@TempDir Path folder) throws Exception {
        SortedMap<Integer, Address> clients = ports(1);
        String value = ".".repeat(LONGEST_VALUE);
        HttpRequest cas = HttpRequest.newBuilder(URI.create("http://" + clients.get(1) + "/kv/cas"))
                .POST(HttpRequest.BodyPublishers.ofString(
                        Plans.json().writeValueAsString(Map.of("key", "k1", "expected", value, "value", value))))
                .build();
        AutoCloseable node = node(1, clients, ports(1), folder);
        try {
            HangGuard.await(
                    "an answer",
                    () -> http.sendAsync(cas, HttpResponse.BodyHandlers.discarding())
                                    .join()
                                    .statusCode()
                            == 200);
        } finally {
            node.close();
            http.close();
        }
    }

    private boolean isOver(Address control) {
        try {
            return Plans.json()
                    .readTree(ask(control, "/control/progress", ""))
                    .path("over")
                    .asBoolean();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private interface Starter {
        AutoCloseable start(ProcessContext context, ProcessPart part) throws IOException;
    }

    private AutoCloseable node(
            int self, SortedMap<Integer, Address> clients, SortedMap<Integer, Address> peers, Path folder)
            throws Exception {
        Address control = ports(1).get(1);
        NodePart part = new NodePart(
                self,
                "raft",
                Plans.json().createObjectNode(),
                List.copyOf(clients.keySet()),
                peers,
                clients,
                new TreeMap<>(),
                new Security(
                        Security.Mode.MAC, Base64.getEncoder().encodeToString(TOKEN.getBytes(StandardCharsets.UTF_8))),
                folder.resolve("n" + self).toString(),
                0,
                ClockPlan.TRUE,
                false,
                0,
                false,
                LONGEST_VALUE,
                0);
        AutoCloseable node =
                process("n" + self, control, part, (context, it) -> NodeProcess.start(context, (NodePart) it));
        assertThat(ask(control, "/control/begin", "{\"at\":" + System.nanoTime() + "}"))
                .isNotNull();
        return node;
    }

    private static AutoCloseable process(String name, Address at, ProcessPart part, Starter starter)
            throws IOException {
        Events events = new Events(name, new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
        ControlPort control = new ControlPort(at, TOKEN, new Watchdog(HangGuard.NANOS, () -> {}), events);
        ProcessPlan plan = new ProcessPlan("test", name, TOKEN, at, HangGuard.NANOS, part);
        // Converted to JSON and back, like a plan on its way to a process.
        ProcessPart read =
                Plans.json().readValue(Plans.write(plan), ProcessPlan.class).part();
        AutoCloseable started = starter.start(
                new ProcessContext(plan, events, control, new PrometheusRegistry(), (status, why) -> {}), read);
        return () -> {
            started.close();
            control.close();
            events.close();
        };
    }

    private String ask(Address control, String path, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + control + path))
                .header("Authorization", "Bearer " + TOKEN);
        HttpResponse<String> response = http.send(
                (body.isEmpty() ? request.GET() : request.POST(HttpRequest.BodyPublishers.ofString(body))).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(200);
        return response.body();
    }

    /** Reserves ports. */
    private static SortedMap<Integer, Address> ports(int count) throws IOException {
        SortedMap<Integer, Address> ports = new TreeMap<>();
        for (int i = 1; i <= count; i++) {
            ports.put(i, TestPorts.next());
        }
        return ports;
    }
}
