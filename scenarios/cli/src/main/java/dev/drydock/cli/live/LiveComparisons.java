package dev.drydock.cli.live;

import dev.drydock.live.comparison.LiveComparer;
import dev.drydock.live.comparison.ModelAssumptions;
import dev.drydock.live.comparison.Tolerances;
import dev.drydock.record.History;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.live.HostMeasurements;
import dev.drydock.scenario.run.Records;

/** Compares a live run with its simulation. */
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
}
