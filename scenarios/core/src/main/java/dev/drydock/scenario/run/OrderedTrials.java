package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialResult;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Orders the trials of a run from a source, and accepts only the results that it has ordered. */
final class OrderedTrials implements Runner.Finishing {
    private final TrialOrders orders;
    private final TrialSource source;

    OrderedTrials(ScenarioRun run, TrialSource source) {
        this.orders = new TrialOrders(run, ProviderCode.digest(run.protocols()));
        this.source = source;
    }

    @Override
    public CheckedTrial finish(Runner runner, Run.Planned trial) {
        TrialId id = orders.id(runner, trial.variant(), trial.number());
        TrialResult result = source.resultOf(orders.order(id));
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
