package dev.drydock.scenario.run;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;

/** Checks trials that have ended. */
final class TrialChecks {
    private TrialChecks() {}

    /**
     * Adds the measures of plug-ins, checks the history, and drops what a run does not keep of this trial.
     *
     * @param variant from 0
     */
    static CheckedTrial kept(TrialOutcome outcome, TrialSpec spec, int variant, int number, Protocols protocols) {
        CheckedTrial trial = of(ProvidedMeasures.added(outcome, spec.measure(), protocols.measureProviders()));
        CheckedTrial slim = hasHistory(variant, number) ? trial : trial.withoutHistory();
        return number <= KeptTrials.MOST || trial.hasFailedCheck() ? slim : slim.withoutCourse();
    }

    /** Returns true for the one trial whose history a run keeps; variants count from 0. */
    static boolean hasHistory(int variant, int number) {
        return variant == 0 && number == 1;
    }

    /** Checks the history of a trial, if it has clients. */
    static CheckedTrial of(TrialOutcome outcome) {
        TrialRecord record = outcome.record();
        if (!outcome.history().operations().isEmpty()) {
            HistoryResult result = HistoryResult.of(outcome.history());
            List<Verdict> verdicts = new ArrayList<>(record.verdicts());
            verdicts.add(result.verdict());
            record =
                    record.withVerdicts(verdicts).withConflict(result.conflict().orElse(null));
        }
        return new CheckedTrial(record, outcome.history(), outcome.latencies(), outcome.withUnanswered());
    }
}
