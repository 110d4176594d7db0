package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.node.SimNode;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The costs of sending, entries, bytes and batches give the latency and throughput that arithmetic predicts. */
class NodeCostsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final String BUSY = "workload.arrivals={ closed: { clients: 20 } }";
    private static final List<String> COSTS =
            List.of("perRequest", "perMessage", "perSend", "perEntry", "perKiB", "perSync", "perApply");
    private static final Map<String, String> RARE_TIMERS = Map.of(
            "raft",
            "{ electionTimeout: 30s..60s, heartbeat: 5s }",
            "multi-paxos",
            "{ leaderTimeout: 30s..60s, heartbeat: 5s }",
            "epaxos",
            "{ recoveryTimeout: 30s..60s, resend: 5s }");
    private static final ScenarioText WRITES = new ScenarioText("writes.yaml", """
            scenario: Writes
            duration: 2s
            measure: { warmup: 200ms, start: running }
            network: { latency: 100us }
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { operations: { write: 100% }, arrivals: { constant: 37/s } }
            """);

    private record Result(TrialRecord record, List<? extends SimNode<?, ?>> nodes) {
        double get(String measure) {
            return record.measures().get(measure);
        }
    }

    private static Result run(String... settings) {
        List<Setting> all = Stream.of(settings)
                .flatMap(each -> Stream.of(each.split("; ", -1)))
                .map(Setting::parse)
                .toList();
        TrialRun run = Trials.of(LOADER.load(WRITES, all).scenario().trial(PROTOCOLS), 1, null, null);
        while (run.step()) {
            // To the end.
        }
        TrialRecord record = run.outcome(1, 1).record();
        assertThat(record.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        return new Result(
                record,
                run.parts().stream()
                        .filter(ClusterRun.class::isInstance)
                        .map(part -> ((ClusterRun<?, ?>) part).nodes())
                        .findFirst()
                        .orElseThrow());
    }

    /** Four hops take 400 µs. The rest is the work on the way to the first follower and back. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes.cpu.perSend=100us                          | 700
            nodes.cpu.perEntry=100us                         | 600
            nodes.cpu.perKiB=10us; workload.valueSize=16KiB  | 880
            nodes.cpu.perSync=300us                          | 700
            nodes.cpu.perSync=300us; nodes.disk.sync=1ms     | 1700
            nodes.cpu={ perRequest: 1ms, sharedCores: 0.25 } | 4400
            """)
    void aLoneWriteWaitsForItsWork(String costs, double micros) {
        assertThat(run(costs).get("write.p50") / 1e3).isCloseTo(micros, withinPercentage(1));
    }

    @Test
    void aSlowdownThatIsOverCostsNoMoreEvents() {
        String costs = "nodes.cpu={ perRequest: 50us, perMessage: 50us }";
        Result healthy = run(costs);
        Result slowed = run(costs, "faults=[{ at: 10ms, slow: all, factor: 3, for: 30ms }]");

        assertThat(slowed.record().events()).isCloseTo(healthy.record().events(), withinPercentage(3));
        assertThat(slowed.get("write.p50")).isEqualTo(healthy.get("write.p50"));
    }

    /** The work for one write, at the busiest node or on the shared cores, is the time between two writes. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            nodes.cpu.perSend=200us                                          | 600
            nodes.cpu.perSend=200us; nodes.group.count=5                     | 1000
            nodes.cpu.perEntry=400us; nodes.raft.maxInflightAppends=2        | 800
            nodes.cpu.perEntry=400us; nodes.group.protocol=multi-paxos       | 800
            nodes.cpu.perKiB=20us; workload.valueSize=16KiB                  | 960
            nodes.cpu={ perEntry: 100us, sharedCores: 0.5 }                  | 800
            nodes.cpu={ perEntry: 100us, sharedCores: 1 }; nodes.group.count=5 | 800
            nodes.disk={ sync: 1ms, groupCommit: false }                     | 1000
            nodes.cpu.perSend=100us; machines={ count: 3, cpu: 0.5 }; nodes.containers.db={ replicas: 3, cpu: 0.4 }; nodes.orchestrator=kubernetes; nodes.group.containers=db | 600
            """)
    void aBusyGroupDoesWhatItsBottleneckAllows(String costs, double micros) {
        assertThat(run(BUSY, costs).get("throughput")).isCloseTo(1e6 / micros, withinPercentage(3));
    }

    static Stream<Arguments> dominantCosts() {
        return Stream.of("raft", "multi-paxos", "epaxos")
                .flatMap(protocol -> COSTS.stream().map(cost -> Arguments.of(protocol, cost)));
    }

    /** The formulas of simulator.md. The windows are larger than the number of clients, so a message has one write. */
    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("dominantCosts")
    void theGreatestThroughputFollowsTheManual(String protocol, String dominant) {
        Random random = new Random((protocol + dominant).hashCode());
        for (int n : new int[] {3, 5}) {
            Map<String, Integer> micros = new TreeMap<>();
            COSTS.forEach(cost -> micros.put(
                    cost, cost.equals(dominant) ? random.nextInt(1000, 2000) : random.nextInt(2) * random.nextInt(10)));
            double kib = 2;
            double request = micros.get("perRequest") + micros.get("perSend") + kib * micros.get("perKiB");
            double entry = micros.get("perEntry") + kib * micros.get("perKiB");
            double message = micros.get("perSend") + micros.get("perMessage");
            double work = micros.get("perApply")
                    + (protocol.equals("epaxos")
                            ? (request + (n - 1) * (4 * entry + 3 * message)) / n
                            : request + (n - 1) * (entry + message));
            long duration = (long) (1000 * (work + micros.get("perSync") / 10.0));

            String settings = String.join(
                    "; ",
                    "nodes.group={ protocol: %s, count: %d }; workload.valueSize=2KiB".formatted(protocol, n),
                    "nodes.cpu=" + micros.toString().replaceAll("=(\\d+)", ": $1us"),
                    "nodes." + protocol + "=" + RARE_TIMERS.get(protocol),
                    "nodes.disk.sync=%dus".formatted(random.nextInt(2) * 20),
                    "workload.keys={ uniform: 1000000 }; workload.timeout=10s",
                    "duration=%dus; measure.warmup=%dus".formatted(duration, duration / 5));

            ToDoubleFunction<Result> formula = result -> {
                long syncs = result.nodes().stream()
                        .mapToLong(node -> node.disk().syncs())
                        .min()
                        .orElseThrow();
                double batch = result.get("throughput") * (double) duration / 1e6 / (double) Math.max(1, syncs);
                return 1e6 / (work + micros.get("perSync") / batch);
            };

            Result best = run(settings, "workload.arrivals={ closed: { clients: 30 } }");
            if (dominant.equals("perSync")) {
                // All clients of a closed loop share one sync, and the nodes idle while they travel.
                best = run(settings, "workload.arrivals.constant=%d/s".formatted((int) formula.applyAsDouble(best)));
            }
            assertThat(best.get("throughput"))
                    .as("%d nodes with %s", n, micros)
                    .isCloseTo(formula.applyAsDouble(best), withinPercentage(10));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void followersThatApplySlowlyFallBehindButDelayAWriteByOneEntryAtMost(String protocol) {
        Result result = run(
                "nodes.group={ protocol: " + protocol + ", leader: n1 }; nodes.cpu.perApply=5ms",
                "faults=[{ at: 0s, slow: [n2, n3], factor: 10 }]");

        assertThat(result.get("write.max")).isLessThan(56e6);
        assertThat(result.get("follower.lagAtEnd")).isCloseTo(2 * (37 - 20), withinPercentage(10));
    }

    /** 200 writes take 4 s to apply, whatever happens to the nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void aSnapshotAndACrashSaveNoWork(String protocol) {
        Result result = run(
                "nodes.group.protocol=%s; nodes.%<s.snapshotEvery=5; nodes.cpu.perApply=20ms".formatted(protocol),
                "workload.arrivals.constant=100/s; faults=[{ at: 1s, crash: follower, for: 1ms }]");

        assertThat(result.get("follower.lag")).isLessThan(10);
        assertThat(result.nodes()).allMatch(node -> node.waits().worked() > 3.8e9);
    }

    @Test
    void aReceivedSnapshotReplacesTheBacklog() {
        Result result = run(
                "duration=5s; nodes.group.leader=n1; nodes.raft={ snapshotEvery: 5, snapshotTrailing: 0 }; nodes.cpu.perApply=20ms",
                "faults=[{ at: 0s, slow: n2, factor: 5, for: 3s }, { at: 2500ms, isolate: n2, for: 500ms }]; operator=[{ at: 3500ms, transfer: n2 }]");

        assertThat(result.get("write.max")).isLessThan(200e6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "epaxos"})
    void maxPendingBoundsTheBacklogOfApplying(String protocol) {
        Result result = run(
                "nodes.group.protocol=%s; nodes.%<s.maxPending=5; nodes.cpu.perApply=20ms".formatted(protocol),
                "workload.arrivals.constant=100/s; workload.giveUp=1s; workload.timeout=1s; duration=6s; measure.warmup=4s");

        assertThat(result.get("throughput")).isGreaterThan(20);
    }

    @ParameterizedTest
    @CsvSource({"lease, 400", "read-index, 600"})
    void aReadAtAFollowerDoesNotWaitForAHeartbeat(String reads, double micros) {
        Result result = run(
                "nodes.raft={ followerReads: true, reads: " + reads + " }; workload.clients.reads=nearest",
                "workload.operations={ read: 50%, write: 50% }");

        assertThat(result.get("read.max") / 1e3).isCloseTo(micros, withinPercentage(1));
    }

    @Test
    void everySyncCostsTheProcessorAndTheDiskOnce() {
        for (SimNode<?, ?> node :
                run(BUSY, "nodes.cpu.perSync=3ms", "nodes.disk.sync=5ms").nodes()) {
            assertThat(node.waits().worked()).isCloseTo(node.disk().syncs() * 3_000_000, withinPercentage(1));
            assertThat(node.disk().busyNanos()).isCloseTo(node.disk().syncs() * 5_000_000, withinPercentage(1));
        }
    }

    /** The expected processor times for each write are those of three etcd 3.4.23 on two cores of an AMD EPYC. */
    @ParameterizedTest
    @CsvSource({"920, 710us, 660, 340", "3200, 1600us, 230, 80"})
    void batchesMakeWritesCheaperAsInEtcd(int rate, String sync, double leader, double follower) {
        Result result = run(
                "nodes.cpu={ perRequest: 80us, perMessage: 220us, perEntry: 35us, perSync: 105us }",
                "nodes.raft.maxInflightAppends=2",
                "nodes.disk={ blocking: true, sync: " + sync + " }",
                "workload.arrivals.constant=" + rate + "/s");
        var micros = result.nodes().stream()
                .mapToDouble(node -> node.waits().worked() / 1e3 / (2 * rate))
                .summaryStatistics();
        assertThat(micros.getMax()).isCloseTo(leader, withinPercentage(10));
        assertThat(micros.getMin()).isCloseTo(follower, withinPercentage(10));
    }

    @Test
    void aPresetSlowsDownUnderLoad() {
        double before = 400e3;
        for (int rate : new int[] {100, 500, 1500}) {
            double median = run("nodes.like=etcd", "workload.arrivals={ poisson: " + rate + "/s }")
                    .get("write.p50");
            assertThat(median).isGreaterThan(1.02 * before);
            before = median;
        }
    }

    @Test
    void aShallowPipelineWinsOnlyWithoutGroupCommit() {
        assertThat(median(true, 128)).isLessThan(median(true, 2));
        assertThat(median(false, 128)).isGreaterThan(10 * median(false, 2));
    }

    private static double median(boolean groupCommit, int depth) {
        return run(
                        "duration=600ms",
                        "workload.arrivals={ poisson: 2000/s }",
                        "nodes.disk={ sync: 2ms, blocking: true, groupCommit: " + groupCommit + " }",
                        "nodes.raft.maxInflightAppends=" + depth)
                .get("write.p50");
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"raft", "multi-paxos", "epaxos", "fast-paxos", "synod"})
    void queuedWorkOutlastsPausesAndEndsWithCrashes(String protocol) {
        Result result = run(
                "workload.arrivals={ closed: { clients: 3 } }",
                "nodes.group.protocol=" + protocol,
                "nodes.cpu={ perSend: 0s..400us, perEntry: 50us, perKiB: 1ms, perSync: 1ms, sharedCores: 1.5 }",
                "nodes.disk={ sync: 1ms, groupCommit: false }",
                "faults=[{ at: 300ms, pause: all, for: 50ms }, { at: 600ms, crash: all, for: 1ms }]");
        assertThat(result.record().verdicts())
                .anyMatch(verdict -> verdict.name().equals("progress") && verdict.status() == Verdict.Status.HELD);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(
            strings = {
                "nodes.cpu.perSend=5ms",
                "nodes.cpu.perSend=5ms; nodes.group.protocol=epaxos",
                "nodes.cpu={ perEntry: 1ms, sharedCores: 0.2 }; nodes.group.protocol=multi-paxos",
                "nodes.disk={ sync: 20ms, groupCommit: false }"
            })
    void overloadIsNoViolation(String costs) {
        assertThat(run(costs, "workload.arrivals.constant=200/s").get(Measures.OVERLOADED))
                .isOne();
    }

    @Test
    void thereMustBeSomeCores() {
        assertThatThrownBy(() -> run("nodes.cpu.sharedCores=0")).hasMessageContaining("sharedCores");
    }
}
