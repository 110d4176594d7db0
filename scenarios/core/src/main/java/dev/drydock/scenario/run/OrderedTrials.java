package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.TrialResult;
import dev.drydock.scenario.text.Setting;
import java.util.List;

/** Orders the trials of a run from a source, and accepts only the results that it has ordered. */
final class OrderedTrials implements Runner.Finishing {
    private final ScenarioRun run;
    private final TrialSource source;
    private final String fingerprint;
    private final List<String> settings;

    OrderedTrials(ScenarioRun run, TrialSource source) {
        this.run = run;
        this.source = source;
        this.fingerprint = fingerprint(run);
        this.settings = run.settings().stream().map(Setting::text).toList();
    }

    /** Returns what names a run in the ids of its trials. What is ranked changes no trial, so it is left out. */
    static String fingerprint(ScenarioRun run) {
        return RunIdentity.of("", RunIdentity.parts(run.ranking(null))).fingerprint();
    }

    @Override
    public CheckedTrial finish(Runner runner, Run.Planned trial) {
        TrialId id = new TrialId(
                fingerprint, trial.variant() + 1, trial.number(), runner.isPilot(), trial.pilotWarmupNanos());
        TrialResult result =
                source.resultOf(new TrialOrder(id, run.text().name(), run.text().text(), settings));
        if (result == null || !result.id().equals(id)) {
            throw new InputException(
                    "the source of trials must return " + id + ", not " + (result == null ? "null" : result.id()));
        }
        return result.trial();
    }
}
