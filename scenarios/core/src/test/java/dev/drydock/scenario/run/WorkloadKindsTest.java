package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Exchange;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.report.TextReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every kind of workload without keys, from the scenario file to the answer. */
class WorkloadKindsTest {
    private static final Protocols PROTOCOLS = Protocols.with(List.of(Path.of("src/test/resources/workload-guests")));
    private static final String PARTITION = "faults: [{ at: 500ms, isolate: n2, for: 10s }]";

    private static ScenarioRun scenario(String workload, String mistake, String more) {
        String text = """
                scenario: x
                duration: 2s
                nodes: { group: { protocol: gossip, count: 4 }, gossip: { mistake: %s } }
                workload: { %s%s }
                measure: { trials: 1 }
                %s
                """.formatted(
                        mistake, workload.contains("arrivals") ? "" : "arrivals: { constant: 20/s }, ", workload, more);
        return ScenarioRun.of(new ScenarioText("x.yaml", text), List.of(), PROTOCOLS);
    }

    private static TrialSpec spec(String workload, String mistake, String more) {
        return scenario(workload, mistake, more).loaded().scenario().trial(PROTOCOLS);
    }

    private static CheckedTrial trial(String workload, String mistake, String more) {
        return TrialChecks.of(Trials.run(spec(workload, mistake, more), 1, 1));
    }

    private static String verdict(CheckedTrial trial, String check) {
        return trial.record().verdicts().stream()
                .filter(verdict -> verdict.name().equals(check))
                .map(verdict -> verdict.status() + ": " + verdict.detail())
                .findFirst()
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource({
        "echo, echoed, careless, 'n1 returned \"ext 0\" to client 0'",
        "unique-ids, unique, careless, 'n2 gave the id 1 to client 1'",
        "broadcast, converged, no-retries, is missing in the final read",
        "g-set, converged, no-retries, is missing in the final read",
        "g-counter, converged, no-retries, but the sum of",
        "pn-counter, converged, no-retries, but the sum of",
        "g-set, converged, deaf, 'n2 never answered its final read, in 3 tries of workload.timeout (2 s)'",
        "g-counter, converged, acknowledges-reads, 'with a result of the wrong type, Acknowledged'"
    })
    void rightNodesPassAndWrongOnesFail(String kind, String check, String mistake, String how) {
        CheckedTrial right = trial("kind: " + kind, "none", PARTITION);

        assertThat(verdict(right, check)).startsWith("HELD");
        assertThat(right.record().verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        assertThat(verdict(right, "linearizable")).isEqualTo("none");
        assertThat(verdict(trial("kind: " + kind, mistake, PARTITION), check))
                .startsWith("BROKEN")
                .contains(how);
    }

    @Test
    void whatTheScenarioPreventsIsNotChecked() {
        assertThat(verdict(trial("kind: g-set", "none", "faults: [{ at: 1s, isolate: n2 }]"), "converged"))
                .startsWith("UNDECIDED: not checked, because a partition lasts to the end");
        assertThat(verdict(trial("kind: g-set", "none", "faults: [{ at: 1s, crash: n3 }]"), "converged"))
                .startsWith("UNDECIDED: not checked, because the scenario leaves n3 down")
                .endsWith("n3 never answered its final read");
    }

    @Test
    void aFinalReadThatTheNetworkLosesIsRepeated() {
        CheckedTrial trial = trial("kind: g-set", "none", "network: { loss: 62% }");

        assertThat(trial.history().exchanges().getLast().invokedNanos())
                .as("the start of a fourth or later try")
                .isGreaterThan(20_000_000_000L);
        assertThat(verdict(trial, "converged")).startsWith("HELD");
    }

    @Test
    void messagesAndLatenciesFollowTheTopology() {
        String slow = "network: { latency: 100ms }";
        String load = "kind: broadcast, arrivals: { constant: 200/s }, clients: { latency: 0ms }, topology: ";
        CheckedTrial line = trial(load + "line", "no-retries", slow);
        CheckedTrial total = trial(load + "total", "no-retries", slow);

        List<Exchange> history = line.history().exchanges();
        double broadcasts = history.stream()
                .filter(each -> each.request().equals("broadcast"))
                .count();
        assertThat(line.record().measures())
                .containsEntry("serverMessagesPerOperation", 3 * broadcasts / history.size())
                .containsEntry("successShare", 1.0);
        assertThat(line.record().measures().get("stableLatency.max")).isBetween(250e6, 300e6);
        assertThat(total.record().measures().get("stableLatency.max")).isBetween(80e6, 100e6);
    }

    @Test
    void aNodeGetsItsNeighboursAgainAfterARestart() {
        // Otherwise n4 would send to all others, and not only along the line.
        CheckedTrial trial = trial(
                "kind: broadcast, topology: line, operations: { write: 100% }",
                "no-retries", "faults: [{ at: 1ms, restart: n4 }]");

        assertThat(trial.record().measures().get("messages"))
                .isEqualTo(3 * trial.record().measures().get("operations.ok"));
    }

    @Test
    void aRefusedTopologyIsNotIgnored() {
        assertThat(verdict(trial("kind: broadcast", "refuses-topology", ""), "complete"))
                .isEqualTo("BROKEN: n1, n2, n3 and n4 refused the topology");
    }

    @Test
    void oneClientReachesAllNodes() {
        assertThat(trial("kind: echo, arrivals: { closed: { clients: 1, think: 100ms } }", "none", "")
                        .history()
                        .exchanges())
                .extracting(Exchange::node)
                .contains("n1", "n2", "n3", "n4");
    }

    @Test
    void anEchoIsNoWrite() {
        RunRecord run = scenario("kind: echo", "none", "").run();

        assertThat(TextReport.render(run, TextStyle.PLAIN))
                .contains("Latency of all operations")
                .doesNotContainIgnoringCase("write");
    }

    @Test
    void lossesAreNotBlamedOnAMajority() {
        CheckedTrial trial = trial("kind: unique-ids", "none", "faults: [{ at: 1s, crash: all }]");

        assertThat(trial.record().causes())
                .extracting(count -> count.cause().name())
                .containsOnly("node-down");
    }

    @Test
    void theAnswerBeginsWithTheCheckAndTheFolderHasTheHistory(@TempDir Path path) throws IOException {
        RunRecord run = scenario("kind: broadcast", "none", PARTITION).run();
        CheckedTrial trial = trial("kind: broadcast", "none", PARTITION);
        RunFolder folder = new RunFolder(path);
        Records.write(run, null, trial.history(), folder);

        assertThat(Answer.of(run).orElseThrow())
                .startsWith("All nodes converged on the values that clients added")
                .contains("messages between servers")
                .doesNotContain("no noticeable harm");
        assertThat(TextReport.render(run, TextStyle.PLAIN)).containsIgnoringCase("stable latency");
        assertThat(Files.readAllLines(folder.file(RunFolder.HISTORY_TABLE)).getLast())
                .matches("12000000000,\\d+,\\d+,n\\d,final read,,ok,0\\.\\.\\d+");
        assertThat(folder.file(RunFolder.HISTORY)).doesNotExist();
        assertThat(TrialBytes.trial(TrialBytes.of(trial)).history()).isEqualTo(trial.history());
    }

    @Test
    void aLongHistoryIsCheckedWholeAndKeepsItsFinalReads() {
        TrialSpec spec = spec("kind: broadcast", "no-retries", PARTITION);
        CheckedTrial cut = TrialChecks.of(
                TrialChecks.limited(Trials.of(spec, 1, null), spec, 3).run(1, 1, () -> false));

        assertThat(cut.record()).isEqualTo(Trials.run(spec, 1, 1).record());
        assertThat(cut.history().exchanges()).hasSize(3 + 4);
        assertThat(TrialChecks.note(cut.history())).get().asString().contains("history.csv lacks the last 3");
    }

    @Test
    void whatDoesNotFitTheKindIsRefusedOrRemarkedOn() {
        assertThatThrownBy(() -> scenario("kind: broadcast", "none", "expect: [linearizable]"))
                .hasMessageContaining("the check of workload.kind broadcast is converged, not linearizable");
        String raft = "{ scenario: x, duration: 1s, nodes: { group: { protocol: raft } }, workload: { kind: echo } }";
        assertThatThrownBy(() -> ScenarioRun.of(new ScenarioText("x.yaml", raft)))
                .hasMessageContaining("workload.kind: must be lin-kv, not echo, because the protocol raft knows only");
        assertThat(scenario("kind: echo, topology: line, keys: { uniform: 3 }, operations: { read: 100% }", "none", "")
                        .loaded()
                        .remarks())
                .extracting(remark -> remark.key())
                .containsExactlyInAnyOrder("workload.topology", "workload.keys", "workload.operations");
    }
}
