package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialResult;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Orders the trials of a run from a source, and accepts only the results that it has ordered. */
final class OrderedTrials implements Runner.Finishing {
    private final ScenarioRun run;
    private final TrialSource source;
    private final String fingerprint;
    private final List<String> settings;

    OrderedTrials(ScenarioRun run, TrialSource source) {
        this.run = run;
        this.source = source;
        this.fingerprint =
                RunPrint.of(run, ProviderCode.digest(run.protocols())).toString();
        this.settings = run.settings().stream().map(Setting::text).toList();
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
        TrialRecord record = result.trial().record();
        if (record.number() != trial.number() || record.seed() != trial.seed()) {
            throw new InputException("the result of " + id + " must hold that trial, not trial " + record.number()
                    + " with seed " + record.seed());
        }
        return withOwnHistograms(result.trial());
    }

    /** A run adds other trials to the histograms that it gets, and the source may keep those of its result. */
    private static CheckedTrial withOwnHistograms(CheckedTrial trial) {
        SortedMap<String, Histogram> copies = new TreeMap<>();
        trial.latencies().forEach((kind, histogram) -> copies.put(kind, histogram.copy()));
        return new CheckedTrial(trial.record(), trial.history(), copies, trial.withUnanswered());
    }
}
