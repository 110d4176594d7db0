package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Thrifty quorums, batches, stale reads and fast commits, against arithmetic. */
@Tag("simulation")
class PaxosVariationsTest {
    private static final double MILLI = 1e6;

    private static final String LAN = """
            scenario: x
            duration: 1s
            network: { latency: 200us }
            nodes: { group: { protocol: multi-paxos, count: 5 } }
            workload: { operations: { write: 100% }, keys: { conflicts: 0% }, arrivals: { closed: { clients: 20 } } }
            measure: { warmup: 500ms, trials: 1 }
            """;

    /** From n1, the nearest peers are those with the highest numbers. */
    private static final String WAN = """
            scenario: x
            duration: 4s
            network: { regions: { roundTrip: { a b: 20ms, a c: 60ms, b c: 60ms } } }
            nodes: { group: { protocol: multi-paxos, place: [a, c, c, b, b], leader: n1 } }
            workload: { clients: { place: [a] }, operations: { write: 100% }, keys: { conflicts: 0% }, arrivals: { constant: 90/s } }
            measure: { warmup: 2s, trials: 1 }
            """;

    /** A node handles 2,500 inputs a second. */
    private static final String CPU = "nodes.cpu={ perMessage: 400us, perRequest: 400us }";

    private static final String THRIFTY = "nodes.multi-paxos.thrifty=true";

    private static Map<String, Double> measured(String scenario, String... settings) {
        TrialRecord trial = ScenarioRun.of(new ScenarioText("x.yaml", scenario), settings)
                .run()
                .variants()
                .getFirst()
                .trials()
                .getFirst();
        assertThat(trial.verdicts()).noneMatch(each -> each.status() == Verdict.Status.BROKEN);
        return trial.measures();
    }

    /** The leader handles a request and a reply from each other member of the quorum; heartbeats take up to a tenth. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            phase1Quorum: 5, phase2Quorum: 2 | 2
            grid: 2x3                        | 3
            reads: lease                     | 4
            """)
    void theSizeOfAThriftyQuorumSetsTheThroughput(String options, int quorum) {
        Map<String, Double> measures =
                measured(LAN, CPU, "nodes.group.count=6", "nodes.multi-paxos={ thrifty: true, " + options + " }");

        assertThat(measures.get("throughput") * quorum).isBetween(2_250.0, 2_500.0);
    }

    @Test
    void sparedAcceptorsKeepUpWithoutSnapshots() {
        Map<String, Double> measures = measured(LAN, CPU, THRIFTY, "nodes.multi-paxos.snapshotEvery=20");

        assertThat(measures).containsEntry("snapshots.sent", 0.0);
        assertThat(measures.get("follower.lagAtEnd")).isLessThan(40);
    }

    /** A command is nine inputs: the request, two PreAccepts, their replies and four Commits. */
    @Test
    void thriftyEPaxosKeepsAllReplicasBusy() {
        assertThat(measured(LAN, CPU, "nodes.group.protocol=epaxos", "nodes.epaxos.thrifty=true")
                        .get("throughput"))
                .isCloseTo(5 * 2_500 / 9.0, withinPercentage(6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "epaxos"})
    void aThriftyNodeUsesTheNearestPeersThatAnswer(String protocol) {
        String chosen = "nodes.group.protocol=" + protocol;
        String thrifty = "nodes." + protocol + ".thrifty=true";
        Map<String, Double> toAll = measured(WAN, chosen);
        Map<String, Double> returned = measured(WAN, chosen, thrifty, "faults=[{ at: 500ms, crash: n5, for: 600ms }]");
        Map<String, Double> dead = measured(WAN, chosen, thrifty, "faults=[{ at: 1s, crash: n5 }]");
        Map<String, Double> dying = measured(WAN, chosen, thrifty, "faults=[{ at: 2430ms, crash: n5 }]");

        assertThat(returned.get("write.max")).isCloseTo(toAll.get("write.max"), withinPercentage(5));
        assertThat(returned.get("messages")).isLessThan(0.85 * toAll.get("messages"));
        assertThat(dead.get("write.max")).isBetween(60 * MILLI, 65 * MILLI);
        assertThat(dying.get("write.max")).isLessThan((protocol.equals("epaxos") ? 400 + 65 : 50 + 65) * MILLI);
    }

    @Test
    void aBatchLeavesWhenItIsDueOrFull() {
        String delay = "nodes.multi-paxos.batchDelay=20ms";
        Map<String, Double> due = measured(LAN, delay);
        Map<String, Double> full =
                measured(LAN, delay, "nodes.multi-paxos.maxValuesPerMessage=20", "network.latency=2ms");

        assertThat(due.get("write.p50")).isCloseTo(20.8 * MILLI, withinPercentage(1));
        assertThat(due.get("messagesPerOperation")).isLessThan(1);
        assertThat(full.get("write.p50")).isCloseTo(8 * MILLI, withinPercentage(1));
        assertThatThrownBy(() -> measured(LAN, "nodes.multi-paxos.batchDelay=-1ms"))
                .hasMessageContaining("batchDelay");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            batchDelay: 20ms                              | batchDelay
            window: 1                                     | window
            maxInflightAccepts: 1, maxValuesPerMessage: 1 | maxInflightAccepts
            """)
    void theAnswerNamesWhatHoldsWritesBack(String options, String key) {
        ScenarioRun run = ScenarioRun.of(
                new ScenarioText("x.yaml", LAN),
                "answer=write.p50",
                "network.latency=2ms",
                "nodes.multi-paxos={ " + options + " }");

        assertThat(Answer.of(run.run(), Optional.empty()).orElseThrow()).contains("(`" + key + "`)");
    }

    @Test
    void staleReadsNeedNoLeader() {
        Map<String, Double> measures = measured(
                WAN,
                "nodes.multi-paxos.reads=stale",
                "workload.clients={ place: [a, c], reads: nearest }",
                "workload.operations={ read: 50%, write: 50% }",
                "workload.keys={ uniform: 1 }");

        assertThat(measures.get("read.max")).isLessThan(5 * MILLI);
        assertThat(measures.get("staleReads")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"epaxos", "fast-paxos"})
    void contentionLowersTheShareOfFastCommits(String protocol) {
        String chosen = "nodes.group.protocol=" + protocol;

        assertThat(measured(WAN, chosen)).containsEntry("fastCommits", 1.0);
        assertThat(measured(
                                WAN,
                                chosen,
                                "workload.clients.place=[a, b, c]",
                                "workload.keys={ uniform: 1 }",
                                "workload.arrivals={ poisson: 20/s }")
                        .get("fastCommits"))
                .isBetween(0.05, 0.95);
    }

    @Test
    void fastCommitsOfTheWarmUpDoNotCount() {
        assertThat(measured(WAN, "nodes.group.protocol=fast-paxos", "faults=[{ at: 1s, crash: [n2, n3] }]"))
                .containsEntry("fastCommits", 0.0);
        assertThat(measured(WAN)).doesNotContainKey("fastCommits");
    }

    @Test
    void fastPaxosHasItsCoordinatorAtTimeZero() {
        assertThat(measured(
                        LAN,
                        "nodes.group.protocol=fast-paxos",
                        "measure.warmup=0s",
                        "workload.arrivals={ constant: 50/s }"))
                .containsEntry("leaderless.total", 0.0);
    }
}
