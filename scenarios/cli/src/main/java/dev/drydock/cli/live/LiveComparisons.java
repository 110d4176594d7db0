package dev.drydock.cli.live;

import dev.drydock.cli.given.RecordedScenario;
import dev.drydock.live.comparison.LiveComparer;
import dev.drydock.live.comparison.ModelAssumptions;
import dev.drydock.live.comparison.Tolerances;
import dev.drydock.protocol.InputException;
import dev.drydock.record.History;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.live.LiveResults;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.live.HostMeasurements;
import dev.drydock.scenario.model.WorldModel;
import dev.drydock.scenario.run.Records;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares a live run with a simulated one, both read from their files. */
final class LiveComparisons {
    private LiveComparisons() {}

    /**
     * Compares a live run that has just finished, and writes the simulated run into its folder. The caller writes the
     * other files.
     *
     * @param history of the first simulated trial
     */
    static LiveComparison first(
            RunRecord measured,
            HostMeasurements seen,
            RunRecord simulated,
            History history,
            ModelAssumptions assumed,
            LiveFiles files) {
        Records.write(
                simulated, null, history, RunFolder.create(files.simulated().path()));
        LiveComparer.Input both = new LiveComparer.Input(
                simulated, measured, seen.blocks(), seen.record().orElseThrow(), assumed);
        return LiveComparer.of(both, Tolerances.DEFAULT);
    }

    /**
     * Repeats a comparison, and writes {@value LiveFiles#COMPARISON}. The caller writes the other files.
     *
     * @param folder of the live run, which contains {@value LiveFiles#LIVE}
     * @param simulated folder of the simulated run
     * @param to output folder
     */
    static LiveResults renew(
            RunFolder folder,
            RunFolder simulated,
            RunFolder to,
            Protocols protocols,
            Tolerances tolerances,
            Consumer<String> warn) {
        LiveFiles files = new LiveFiles(folder);
        RunRecord measured = folder.read();
        RunRecord model = simulated.read();
        LiveRecord live = RecordedScenario.live(folder);
        ModelAssumptions assumed;
        try {
            assumed = WorldModel.assumed(
                    measured,
                    RecordedScenario.loaded(measured, folder, folder, protocols),
                    RecordedScenario.loaded(model, simulated, folder, protocols),
                    protocols);
        } catch (InputException unreadable) {
            // The verdicts need only the records.
            warn.accept("possible causes are left out: " + unreadable.getMessage());
            assumed = new ModelAssumptions(List.of(), any -> true);
        }
        LiveComparer.Input both = new LiveComparer.Input(model, measured, files.blocks(), live, assumed);
        LiveComparison comparison = LiveComparer.of(both, tolerances);
        new LiveFiles(to).write(comparison);
        return new LiveResults(live, Optional.of(model), Optional.of(comparison));
    }
}
