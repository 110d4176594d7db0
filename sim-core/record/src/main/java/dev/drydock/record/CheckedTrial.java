package dev.drydock.record;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * A trial after all checks, without the parts that are not kept.
 *
 * @param record with the verdict of every check; without its course if that is not kept
 * @param history of the clients; empty if it is not kept
 * @param latencies see {@link TrialOutcome#latencies}
 * @param withUnanswered see {@link TrialOutcome#withUnanswered}
 */
public record CheckedTrial(
        TrialRecord record,
        History history,
        SortedMap<String, Histogram> latencies,
        Map<String, Double> withUnanswered) {
    private static final History NOTHING = new History(List.of());

    /** True if a check failed. */
    public boolean hasFailedCheck() {
        return record.verdicts().stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
    }

    /** The same trial without the operations of the clients. */
    public CheckedTrial withoutHistory() {
        return new CheckedTrial(record, NOTHING, latencies, withUnanswered);
    }

    /** The same trial without its timeline, faults, series and loads. */
    public CheckedTrial withoutCourse() {
        return new CheckedTrial(record.withoutCourse(), history, latencies, withUnanswered);
    }
}
