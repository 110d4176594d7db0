package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import dev.drydock.scenario.Scenario;
import dev.drydock.trial.TrialSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** Starts the trials that a {@link SlicedRunner} has lent, in a helper that has read the same scenario by itself. */
public final class LentTrials {
    private final ScenarioRun run;

    /** By the id of the first trial that has this spec. */
    private final Map<TrialId, TrialSpec> specs = new LinkedHashMap<>();

    /** @param run must have the text, the settings and the files of the one that lends */
    public LentTrials(ScenarioRun run) {
        this.run = run;
    }

    /** Starts a trial that {@link SlicedRunner#lend} has named. */
    public SlicedTrial start(TrialId id) {
        Scenario scenario = TrialSimulator.scenario(id, run.loaded().variants().get(id.variant() - 1));
        TrialSpec spec = specs.computeIfAbsent(
                new TrialId(id.run(), id.variant(), 1, id.pilot(), id.warmupNanos()),
                first -> scenario.trial(run.protocols()));
        return new SlicedTrial(id, spec, TrialSeeds.of(scenario.seed(), id.number()), run.protocols(), false);
    }
}
