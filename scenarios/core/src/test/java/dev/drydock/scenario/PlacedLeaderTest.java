package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacedLeaderTest {
    /** The leader is asked to be far from the others, where it would hardly ever win by chance. */
    private static final String SCENARIO = """
            scenario: x
            duration: 2s
            network: { regions: { roundTrip: { eu us: 100ms } } }
            nodes: { group: { protocol: raft, place: [eu, eu, us], leader: us } }
            measure: { trials: 4 }
            """;

    private static ScenarioRun read(String... settings) {
        return ScenarioRun.of(new ScenarioText("x.yaml", SCENARIO), settings);
    }

    private static List<String> leaders(TrialRecord trial) {
        return trial.timeline().stream()
                .filter(event -> event.kind() == TimelineEvent.Kind.LEADER)
                .map(TimelineEvent::node)
                .toList();
    }

    private static Verdict complete(TrialRecord trial) {
        return trial.verdicts().stream()
                .filter(each -> each.name().equals(Checks.COMPLETE))
                .findFirst()
                .orElseThrow();
    }

    private static TrialRecord first(RunRecord run) {
        return run.variants().getFirst().trials().getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "fast-paxos"})
    void theNodeAtThePlaceLeadsFromTheStart(String protocol) {
        ScenarioRun run = read("nodes.group.protocol=" + protocol);

        assertThat(run.loaded().remarks()).isEmpty();
        assertThat(run.run().variants().getFirst().trials()).hasSize(4).allSatisfy(trial -> {
            assertThat(leaders(trial)).containsExactly("n3");
            assertThat(trial.measures()).containsEntry("leader.elsewhere", 0.0);
            assertThat(complete(trial).status()).isEqualTo(Verdict.Status.HELD);
        });
    }

    @Test
    void aPlaceMeansItsFirstNodeThatRuns() {
        assertThat(leaders(first(
                        read("nodes.group.leader=eu", "nodes.group.down=n1").run())))
                .containsExactly("n2");
    }

    @Test
    void afterACrashItReturnsAsAFollowerAndTheAnswerSaysSo() {
        RunRecord run = read("faults=[{ at: 500ms, crash: n3, for: 500ms }]", "measure.trials=1")
                .run();

        assertThat(leaders(first(run))).hasSize(2).startsWith("n3").doesNotHaveDuplicates();
        assertThat(first(run).timeline())
                .filteredOn(event -> event.text().contains("is to be the leader"))
                .hasSize(1);
        assertThat(first(run).measures().get("leader.elsewhere")).isBetween(0.7, 0.85);
        assertThat(Answer.of(run, Optional.empty()).orElseThrow())
                .contains("The leader was not where it was placed for ");
    }

    @Test
    void aPreferredLeaderOfRaftTakesOverAgain() {
        RunRecord run = read("faults=[{ at: 500ms, crash: n3, for: 500ms }]", "nodes.raft.preferredLeaders=n3")
                .run();

        assertThat(leaders(first(run))).hasSize(3).startsWith("n3").endsWith("n3");
    }

    @Test
    void aLeaderThatIsNeverElectedFailsTheRun() {
        TrialRecord beaten =
                first(read("nodes.group.initialLog=[2, 2, 1]", "duration=5s").run());
        TrialRecord none = first(read("network.loss=100%").run());

        assertThat(complete(beaten).status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(complete(beaten).detail()).matches("n3 was to be the leader, but n[12] was elected instead");
        assertThat(complete(none).detail()).isEqualTo("n3 was to be the leader, but no node was elected");
        assertThat(none.measures()).doesNotContainKey("leader.elsewhere");
    }

    @Test
    void protocolsWithoutALeaderRunWithAWarning() {
        ScenarioRun run = read("nodes.group.protocol=[epaxos, synod, raft]", "measure.trials=1");

        assertThat(run.loaded().remarks())
                .extracting(Remark::what)
                .containsExactly(
                        "has no effect under epaxos: it has no leader", "has no effect under synod: it has no leader");
        assertThat(run.loaded().remarks())
                .extracting(Remark::change)
                .containsOnly("only the other variants use the key");
        assertThat(read("nodes.group.protocol=epaxos").loaded().remarks())
                .extracting(Remark::change)
                .containsExactly("remove the key");
        assertThat(complete(first(run.run())).status()).isEqualTo(Verdict.Status.HELD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            nodes.group.leader=n4          | there is no node n4
            nodes.group.leader=asia        | there is no region 'asia'
            nodes.group.leader=us/a/b/c    | no node is at 'us/a/b/c'
            nodes.group.place=[eu, eu, eu] | no node is at 'us'
            nodes.group.down=n3            | but n3 is down
            nodes.group.spares=n3          | but n3 is a spare
            services.api={ traffic: {}, balancer: { policy: random, discovery: { etcd: {} } } } | cannot be placed
            """)
    void aNodeThatCannotWinIsRefused(String setting, String message) {
        assertThatThrownBy(() -> read(setting).loaded()).hasMessageContaining(message);
    }
}
