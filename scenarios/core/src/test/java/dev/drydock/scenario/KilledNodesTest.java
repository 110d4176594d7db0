package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a preset, clients notice a killed node at once, and a silent one only by their timeout. */
class KilledNodesTest {
    private static TrialRecord trial(int seed, String nodes, String workload, String faults) {
        return InlineTrials.trial("""
                duration: 14s
                measure: { warmup: 0s }
                nodes: { group: { protocol: raft, count: 3 }, %s }
                workload: { arrivals: { poisson: 20/s }, %s }
                faults: [ %s ]
                """.formatted(nodes, workload, faults), seed);
    }

    private static double seconds(TrialRecord trial, String measure) {
        return trial.measures().get(measure) / 1e9;
    }

    private static List<String> causes(TrialRecord trial) {
        return trial.causes().stream()
                .map(each -> each.cause().name() + " " + each.cause().key())
                .toList();
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"zookeeper, 500ms, 1.65", "zookeeper, 10s, 1.65", "etcd, 500ms, 1.4", "etcd, 10s, 1.4"})
    void theOutageAfterAKillDoesNotDependOnTheTimeout(String like, String timeout, double expected) {
        List<TrialRecord> trials = IntStream.range(0, 20)
                .mapToObj(seed -> trial(seed, "like: " + like, "timeout: " + timeout, "{ at: 1s, crash: leader }"))
                .toList();

        assertThat(trials.stream()
                        .mapToDouble(each -> seconds(each, Measures.OUTAGE))
                        .average()
                        .orElseThrow())
                .isCloseTo(expected, within(0.25));
        assertThat(trials).allSatisfy(each -> {
            assertThat(each.measures().get(Measures.LOST_OPERATIONS)).isZero();
            assertThat(causes(each)).noneMatch(cause -> cause.endsWith("workload.timeout"));
            assertThat(each.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            like: etcd      | { at: 1s, pause: leader }
            like: zookeeper | { at: 1s, pause: leader }
            like: zookeeper | { at: 1s, isolate: leader }
            raft: { ticks: true } | { at: 1s, crash: leader }
            """)
    void silenceAndGroupsWithoutAPresetNeedTheTimeout(String nodes, String faults) {
        TrialRecord trial = trial(1, nodes, "timeout: 6s", faults);

        assertThat(seconds(trial, Measures.OUTAGE)).isGreaterThan(5.9);
    }

    /** The writes wait for a majority when the last node is killed; those that begin later reach no node. */
    @Test
    void aResetLeavesTheOutcomeUnknownAndARefusalDoesNot() {
        String writes = "operations: { write: 100% }, timeout: 2s, giveUp: 2s";
        TrialRecord refused = trial(1, "like: etcd", writes, "{ at: 1s, crash: all }");
        TrialRecord reset = trial(1, "like: etcd, disk: { sync: 200ms }", writes, "{ at: 3s, crash: all }");

        assertThat(refused.measures().get(Measures.OPERATIONS_UNKNOWN)).isZero();
        assertThat(reset.measures().get(Measures.OPERATIONS_UNKNOWN)).isPositive();
        assertThat(reset.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
    }

    @Test
    void clientsOfAKilledFollowerMoveOnAtOnce() {
        TrialRecord trial =
                trial(1, "like: etcd", "clients: { contact: nearest }, timeout: 10s", "{ at: 1s, crash: follower }");

        assertThat(causes(trial)).contains("connection-closed faults");
        assertThat(seconds(trial, "write.p99")).isLessThan(0.1);
    }

    /** A leader whose followers are killed closes its connections, also those with writes that wait for its disk. */
    @Test
    void zooKeepersLeaderResetsWhatItCannotFinish() {
        TrialRecord trial = trial(
                1, "like: zookeeper, disk: { sync: 100ms }", "timeout: 10s", "{ at: 3s, for: 1s, crash: [n1, n2] }");

        assertThat(trial.measures().get(Measures.LOST_OPERATIONS)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"etcd, 5.9, node-down workload.timeout", "zookeeper, 9, election electionTimeout"})
    void aDeadMachineClosesNothing(String like, double least, String cause) {
        List<TrialRecord> trials = IntStream.rangeClosed(1, 3)
                .mapToObj(machine -> InlineTrials.trial("""
                        duration: 20s
                        measure: { warmup: 0s }
                        machines: { count: 3, faults: [ { at: 2s, crash: m%d } ] }
                        nodes:
                          like: %s
                          orchestrator: swarm
                          containers: { db: { replicas: 3 } }
                          group: { protocol: raft, count: 3, containers: db }
                        workload: { arrivals: { poisson: 20/s }, timeout: 6s }
                        """.formatted(machine, like), 1))
                .toList();

        assertThat(trials).anySatisfy(each -> {
            assertThat(seconds(each, Measures.OUTAGE)).isGreaterThan(least);
            assertThat(causes(each)).contains(cause);
        });
    }
}
