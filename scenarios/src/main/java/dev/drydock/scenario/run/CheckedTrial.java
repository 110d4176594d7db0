package dev.drydock.scenario.run;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.History;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * A trial after all checks, without the parts that are not kept.
 *
 * @param record with the verdict of every check; without its course if that is not kept
 * @param history of the clients; empty if it is not kept
 * @param withUnanswered see {@link TrialOutcome#withUnanswered}
 */
record CheckedTrial(
        TrialRecord record,
        History history,
        SortedMap<String, Histogram> latencies,
        Map<String, Double> withUnanswered) {
    private static final History NOTHING = new History(List.of());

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

    /** True if a check failed. */
    boolean isBroken() {
        return record.verdicts().stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
    }

    /** The same trial without the operations of the clients. */
    CheckedTrial withoutHistory() {
        return new CheckedTrial(record, NOTHING, latencies, withUnanswered);
    }

    /** The same trial without its timeline, faults, series and loads. */
    CheckedTrial withoutCourse() {
        return new CheckedTrial(record.withoutCourse(), history, latencies, withUnanswered);
    }
}
