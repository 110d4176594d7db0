package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.failure.FailureSection;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.RunVerdict;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Learners, batches and stale reads, from the scenario to the answer. */
class RaftVariantsTest {
    private static final String SCENARIO = """
            scenario: x
            duration: 2s
            network: { regions: { roundTrip: { eu us: 100ms, eu eu: 1ms, us us: 1ms } } }
            nodes: { group: { protocol: raft, place: [eu, eu, eu, us, us], leader: n1, learners: [n4, n5] } }
            workload: { arrivals: { poisson: 200/s }, keys: { uniform: 5 }, clients: { place: [eu, us] } }
            measure: { trials: 1 }
            """;
    private static final String STALE = "nodes.raft.reads=stale";
    private static final String NEAREST = "workload.clients.reads=nearest";
    private static final String IN_EU = "workload.clients.place=[eu]";

    private static ScenarioRun read(String... settings) {
        return ScenarioRun.of(new ScenarioText("x.yaml", SCENARIO), settings);
    }

    private static TrialRecord first(RunRecord run) {
        return run.variants().getFirst().trials().getFirst();
    }

    private static Map<String, Double> measures(String... settings) {
        RunRecord run = read(settings).run();
        assertThat(first(run).verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        return first(run).measures();
    }

    @Test
    void twoOfThreeVotersCommitWithoutTheFarLearners() {
        String crash = "faults=[{ at: 0s, crash: n3 }]";

        assertThat(measures(IN_EU, crash).get("write.p50")).isLessThan(3e6);
        assertThat(measures(IN_EU, crash, "nodes.group.learners=[]").get("write.p50"))
                .isGreaterThan(100e6);
    }

    @Test
    void learnersMakeNoMajority() {
        RunRecord run = read("faults=[{ at: 500ms, crash: [n2, n3] }]", "nodes.raft.reads=lease")
                .run();

        assertThat(first(run).measures().get("outage")).isGreaterThan(1.2e9);
        assertThat(Answer.of(run).orElseThrow()).contains("majority");
    }

    @Test
    void clientsLeaveALearnerThatIsRemoved() {
        assertThat(measures(STALE, NEAREST).get("read.max")).isLessThan(2e6);
        assertThat(measures(STALE, NEAREST, "operator=[{ at: 100ms, remove: us }]", "measure.warmup=1s")
                        .get("read.max"))
                .isBetween(99e6, 101e6);
    }

    @Test
    void aReadIsAtMostAsStaleAsTheWayToItsNodeAndAHeartbeat() {
        RunRecord run = read(STALE, NEAREST).run();

        assertThat(first(run).measures().get("staleReads")).isBetween(0.05, 0.5);
        assertThat(first(run).measures().get("staleness.max")).isBetween(45e6, 100e6);
        assertThat(RunVerdict.status(run)).isEqualTo(Verdict.Status.HELD);
        assertThat(Answer.of(run).orElseThrow()).contains("Reads are not linearizable");
        assertThat(measures(STALE)).containsEntry("staleReads", 0.0).containsEntry("staleness.max", 0.0);
    }

    @ParameterizedTest
    @CsvSource({"nearest, linearizable, BROKEN", "leader, linearizable, UNDECIDED", "nearest, not linearizable, HELD"})
    void staleReadsNeverPassAsLinearizable(String contact, String expected, Verdict.Status status) {
        assertThat(RunVerdict.status(read(STALE, "workload.clients.reads=" + contact, "expect=[" + expected + "]")
                        .run()))
                .isEqualTo(status);
    }

    @Test
    void aLostWriteIsDrawnAlthoughReadsMayBeStale() {
        RunRecord run = read(
                        STALE,
                        IN_EU,
                        "workload.operations={ write: 10%, read: 10%, cas: 80% }",
                        "faults=[{ at: 500ms, crash: all, wipe: true, for: 10ms }]")
                .run();

        assertThat(FailureSection.of(run).orElseThrow().conflicts()).isPresent();
    }

    /** A batch has its first write and those of the next 20 ms: 1 + 0.02 × 200 = 5. They wait 12 ms on average. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aDelayFillsBatches(boolean ticks) {
        String writes = "workload.operations={ write: 100% }";
        String disk = "nodes.disk.sync=10us";
        Map<String, Double> plain = measures(IN_EU, writes, disk);
        Map<String, Double> batched =
                measures(IN_EU, writes, disk, "nodes.raft={ batchDelay: 20ms, ticks: " + ticks + " }");

        assertThat(batched.get("write.mean") - plain.get("write.mean")).isBetween(11e6, 13e6);
        assertThat(batched.get("write.max")).isLessThan(23e6);
        assertThat(plain.get(Measures.SYNCS_PER_OPERATION) / batched.get(Measures.SYNCS_PER_OPERATION))
                .isBetween(4.4, 5.6);
        assertThat(plain.get(Measures.MESSAGES) / batched.get(Measures.MESSAGES))
                .isGreaterThan(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"nodes.raft.followerReads | [false, true]", "nodes.raft.reads | [lease, stale]"})
    void warnsIfNoClientAsksAFollower(String key, String values) {
        String text = SCENARIO + "sweep: { " + key + ": " + values + " }";

        assertThat(ScenarioRun.of(new ScenarioText("x.yaml", text)).loaded().remarks())
                .extracting(Remark::key)
                .containsExactly(key);
        assertThat(ScenarioRun.of(new ScenarioText("x.yaml", text), NEAREST)
                        .loaded()
                        .remarks())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            nodes.group.learners=n6                    | there is no node n6
            nodes.group.learners=[n1, n2, n3, n4, n5]  | at least one voter
            nodes.group.spares=n4                      | both a learner and a spare
            nodes.group.leader=us                      | n4 is a learner
            nodes.raft.preferredLeaders=n5             | n5 is a learner
            nodes.group.protocol=[raft, epaxos]        | epaxos has no learners
            nodes.group.witnesses=[n3]                 | witnesses, which vote but store no data, are not supported
            nodes.raft.learners=n4                     | it belongs under 'nodes.group'
            """)
    void refuses(String setting, String message) {
        assertThatThrownBy(() -> read(setting).loaded()).hasMessageContaining(message);
    }
}
