package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.Ending;
import dev.drydock.record.Measures;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.random.Zipf;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many groups on shared machines give what arithmetic predicts, and say truly what their clients saw. */
@Tag("simulation")
class ShardsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final ScenarioText IDLE = new ScenarioText("idle.yaml", """
            scenario: Shards
            duration: 2s
            measure: { warmup: 500ms, start: running }
            nodes: { group: { protocol: raft, count: 3 } }
            """);
    private static final String TWELVE = "nodes.group.shards=12; machines={ count: 6, cpu: 1 }";
    private static final String LOAD = "workload={ arrivals: { poisson: 200/s }, keys: { uniform: 600 } }";

    /** A write costs L = 3 ms at its leader, and F = 1 ms at each follower. */
    private static final String WRITES = "nodes.cpu={ perRequest: 2ms, perApply: 1ms }; duration=5s; measure.warmup=2s;"
            + " nodes.raft={ heartbeat: 500ms, electionTimeout: 5s..6s };"
            + " workload={ operations: { write: 100% }, arrivals: { closed: { clients: 200 } }, keys: { uniform: 60000 } }";

    private record Finished(TrialRecord record, ClusterRun<?, ?> run) {
        double get(String measure) {
            return record.measures().get(measure);
        }

        ShardView shards() {
            return run.shards().orElseThrow();
        }

        String causes() {
            return record.causes() + " " + record.times();
        }
    }

    private static TrialSpec spec(String... settings) {
        List<Setting> all = Stream.of(settings)
                .flatMap(each -> Stream.of(each.split("; ", -1)))
                .map(Setting::parse)
                .toList();
        return LOADER.load(IDLE, all).scenario().trial(PROTOCOLS);
    }

    private static Finished run(String... settings) {
        return finish(Trials.of(spec(settings), 1, null));
    }

    private static Finished finish(TrialRun run) {
        TrialOutcome outcome = run.run(1, 1, () -> false);
        assertThat(outcome.record().verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        assertThat(HistoryResult.of(outcome.history()).conflict()).isEmpty();
        return new Finished(outcome.record(), (ClusterRun<?, ?>) run.parts().getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "epaxos"})
    void oneShardHasTheMeasuresOfAPlainGroup(String protocol) {
        String both = LOAD
                + "; duration=4s; network.jitter=0us..200us; nodes.disk.sync=1ms; nodes.cpu.perRequest=100us; nodes.group.protocol="
                + protocol;
        String faults = "faults=[{ at: 1s, for: 1s, crash: X1 }, { at: 2500ms, for: 500ms, isolate: X2 }]";
        Finished plain = run(both, faults.replace('X', 'n'));
        Finished shard = run(both, "nodes.group.shards=1", faults.replace('X', 'm'));
        assertThat(plain.record().measures()).hasSizeGreaterThan(50);
        assertThat(shard.record().measures())
                .containsAllEntriesOf(plain.record().measures());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void idleShardsSendTwoMessagesPerFollowerAndHeartbeat(int replicas) {
        Finished idle = run(TWELVE, "nodes.group.count=" + replicas);
        assertThat(idle.get(Measures.MESSAGES) / 1.5).isCloseTo(2 * 12 * (replicas - 1) / 0.05, withinPercentage(1));
        assertThat(idle.get(Measures.LEADERLESS_TOTAL)).isZero();
    }

    @Test
    void evenLoadUsesAllMachines() {
        Finished even = run(
                WRITES,
                "machines={ count: 6, cpu: 1 }",
                "nodes.group.shards={ count: 60, by: range, leaders: { policy: equal-counts, interval: 200ms } }");

        assertThat(even.get(Measures.THROUGHPUT)).isCloseTo(6 / (0.003 + 2 * 0.001), withinPercentage(5));
    }

    @Test
    void oneMachineThatLeadsAllIsTheLimit() {
        Finished piled = run(WRITES, "machines={ count: 3, cpu: 1 }; nodes.group.shards=30; nodes.group.leader=m1");
        assertThat(piled.get(Measures.THROUGHPUT)).isCloseTo(1 / 0.003, withinPercentage(3));
        assertThat(piled.causes()).contains("waiting for a core: mostly on m1");
    }

    @Test
    void theHottestKeyLimitsAllShards() {
        Finished hot = run(
                WRITES,
                "machines={ count: 12, cpu: 4 }; nodes.group.shards={ count: 50, by: range }",
                "workload.keys={ zipf: { count: 50, exponent: 2 } }; workload.arrivals.closed.clients=20");
        double limit = 1 / (new Zipf(50, 2).shares()[0] * 0.003);
        // The share that was drawn varies by 2 %.
        assertThat(hot.get(Measures.THROUGHPUT)).isCloseTo(limit, withinPercentage(5));
        assertThat(hot.causes()).contains("the leader's CPU, mostly in shard 1");
    }

    @Test
    void twoFailedMachinesCostSomeShardsTheirMajority() {
        Finished failed = run(
                "machines.count=6; nodes.group.shards={ count: 1000, placement: random }; duration=10ms",
                "measure={ start: cold, warmup: 0s }; faults=[{ at: 1ms, crash: [m2, m5] }]");
        long lost = IntStream.range(0, 1000)
                .filter(shard -> !failed.shards().hasMajority(shard))
                .count();
        // Three standard deviations.
        assertThat(lost / 1000.0).isCloseTo(6.0 / (6 * 5), within(0.038));
        assertThat(failed.record().verdicts().stream()
                        .flatMap(each -> each.endings().stream())
                        .map(Ending::text))
                .hasSize(2)
                .anyMatch(text ->
                        text.matches("shard \\d+ is down at the end, .*; likewise " + (lost - 1) + " other shards"));
        assertThat(failed.record().faults()).hasSize(1);
        assertThat(failed.record().timeline()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft",
                "multi-paxos",
                "epaxos",
                "raft; workload.arrivals={ closed: { clients: 10, think: 20ms } }"
            })
    void theOutageIsThatOfTheWorstShardWhoseClientsWereOutOfDate(String protocol) {
        Finished crashed = run(
                TWELVE,
                LOAD,
                "duration=4s; workload.timeout=1s; faults=[{ at: 1s, crash: m3 }]",
                "nodes.group.protocol=" + protocol);
        assertThat(crashed.get(Measures.LOST_OPERATIONS)).isZero();
        assertThat(crashed.get(Measures.OUTAGE)).isBetween(protocol.equals("epaxos") ? 0.1e9 : 1e9, 1.1e9);
        assertThat(crashed.causes()).contains("the contacted node was down");
        assertThat(crashed.record().measures()).doesNotContainKeys(Measures.RECOVERY, Measures.FIRST_LEADER);
    }

    @Test
    void theAnswerSaysThatOnlySomeShardsAreDown() {
        String settings =
                TWELVE + "; " + LOAD + "; measure.trials=1; workload.giveUp=3s; faults=[{ at: 1s, crash: [m1, m2] }]";
        assertThat(Answer.of(ScenarioRun.of(IDLE, settings.split("; ", -1)).run())
                        .orElseThrow())
                .startsWith("In the worst shard, the longest outage was 2.00 s or more, and one outlasted its trial")
                .containsPattern("no majority was running, in [2-5] of 12 shards");
    }

    @Test
    void clientsKnowAllLeadersAtTheStartAndCausesNameMachines() {
        Finished slowed = run(
                TWELVE,
                LOAD,
                "measure.warmup=0s; nodes.cpu.perRequest=100us",
                "faults=[{ at: 1s, slow: [m4, m5], factor: 20 }]");
        assertThat(slowed.get(Measures.RETRIES)).isZero();
        assertThat(slowed.causes())
                .contains("slowed the CPU on m4 and m5 by a factor of 20")
                .doesNotContainPattern("\\bn\\d\\b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"calls=[{ service: group, keys: { uniform: 24 } }]", "traffic.keys={ uniform: 24 }"})
    void rangesDivideTheKeysOfCalls(String keys) {
        Finished called = run(
                TWELVE,
                "nodes.group.shards.by=range",
                "services.api={ traffic: { arrivals: { poisson: 300/s } }, work: 1ms, balancer: { policy: random }, calls: [{ service: group }] }",
                "services.api." + keys);
        assertThat(IntStream.range(0, 12).mapToLong(called.shards()::operations))
                .allMatch(count -> count > 25 && count < 75);
        assertThat(called.get(Measures.LOST_OPERATIONS)).isZero();
    }

    @Test
    void aTraceShowsOneShardAndChangesNothing() {
        TrialSpec spec = spec("nodes.group.shards=4; nodes.group.leader=m1; measure.warmup=0s; duration=500ms");
        TrialRecord untraced = Trials.run(spec, 1, 1).record();
        List<Long> phases = new ArrayList<>();
        for (int shard = 1; shard <= 4; shard++) {
            List<TraceEvent> sent = new ArrayList<>();
            assertThat(finish(Trials.of(spec, 1, sent::add, null, null, shard)).record())
                    .usingRecursiveComparison()
                    .isEqualTo(untraced);
            sent.removeIf(event -> event.what() != TraceEvent.What.SEND || event.timeNanos() == 0);
            assertThat(sent).hasSize(40);
            phases.add(sent.getFirst().timeNanos() / 1_000_000);
        }
        assertThat(phases).as("heartbeats are out of phase").doesNotHaveDuplicates();
        assertThatThrownBy(() -> Trials.of(spec, 1, null, null, null, 5))
                .hasMessage("the shard must be between 1 and 4, not 5");
    }
}
