package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.running.RunningLinearizability;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.measure.HistoryLimit;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials that count as long from their hundredth operation on. */
class LongHistoryTest {
    private static final int KEPT = 100;
    private static final String OPEN = "{ poisson: 200/s }";

    private static TrialSpec spec(String arrivals) {
        String text = """
                scenario: x
                duration: 3s
                nodes: { group: { protocol: raft } }
                workload: { arrivals: %s, keys: { uniform: 3 }, timeout: 100ms, giveUp: 200ms }
                faults: [{ at: 1s, crash: leader, for: 500ms }]
                """.formatted(arrivals);
        Protocols protocols = Protocols.with(List.of());
        return ScenarioRun.of(new ScenarioText("x.yaml", text), List.of(), protocols)
                .loaded()
                .scenario()
                .trial(protocols);
    }

    private static TrialOutcome limited(TrialSpec spec, int whole) {
        TrialRun run = Trials.of(spec, 1, null);
        run.parts().getFirst().limit(new HistoryLimit(KEPT, 20, new RunningLinearizability(), whole));
        return run.run(1, 1, () -> false);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {OPEN, "{ closed: { clients: 2 } }"})
    void haveTheSameRecordAndABeginningThatIsLinearizableByItself(String arrivals, @TempDir Path path) {
        CheckedTrial whole = TrialChecks.of(Trials.run(spec(arrivals), 1, 1));
        CheckedTrial trial = TrialChecks.of(limited(spec(arrivals), 2 * KEPT));
        assertThat(trial.record()).isEqualTo(whole.record());
        History history = trial.history();
        assertThat(history.operations().stream().map(Operation::invokedNanos))
                .containsExactlyElementsOf(whole.history().operations().stream()
                        .limit(KEPT)
                        .map(Operation::invokedNanos)
                        .toList());
        assertThat(KEPT + history.omitted())
                .isEqualTo(whole.history().operations().size());
        assertThat(HistoryChecks.linearizable(history).status()).isEqualTo(Verdict.Status.HELD);
        assertThat(TrialBytes.trial(TrialBytes.of(trial)).history()).isEqualTo(history);
        assertThat(TrialChecks.note(history)).get().asString().contains("history-start.edn has the first 100;");
        RunFolder folder = new RunFolder(path);
        String any = "{ scenario: y, duration: 1s, nodes: { group: { protocol: raft } } }";
        Records.write(ScenarioRun.of(new ScenarioText("y.yaml", any)).run(), null, history, folder);
        assertThat(folder.file(RunFolder.HISTORY_START)).isNotEmptyFile();
        assertThat(folder.file(RunFolder.HISTORY)).doesNotExist();
        assertThat(TrialChecks.note(whole.history())).isEmpty();
    }

    @Test
    void keepTheWholeHistoryUpToALimit() {
        CheckedTrial whole = TrialChecks.of(Trials.run(spec(OPEN), 1, 1));
        int size = whole.history().operations().size();
        assertThat(limited(spec(OPEN), size - 1).history().omitted()).isEqualTo(size - KEPT);
        CheckedTrial trial = TrialChecks.of(limited(spec(OPEN), size));
        assertThat(trial.history()).isEqualTo(whole.history());
        assertThat(trial.record()).isEqualTo(whole.record());
    }
}
