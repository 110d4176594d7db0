package dev.drydock.record;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * The result of one trial in memory: its record, larger data that is written to separate files, and what is only needed
 * to judge it.
 *
 * @param latencies latencies of the operations that succeeded after the warm-up, in nanoseconds from the intended
 *     start, by kind of operation ({@code read}, {@code write}, {@code cas})
 * @param counts what protocols and policies counted between the end of the warm-up and the end of the load, by name
 * @param withUnanswered the least values that measures would have if the requests that were never answered counted,
 *     and under names such as {@code sojourn.count} the number of requests with the lost ones; empty if none was lost
 */
public record TrialOutcome(
        TrialRecord record,
        History history,
        SortedMap<String, Histogram> latencies,
        Map<String, Long> counts,
        Map<String, Double> withUnanswered) {
    /** Creates the outcome of a trial in which nothing was counted and everything answered. */
    public TrialOutcome(TrialRecord record, History history, SortedMap<String, Histogram> latencies) {
        this(record, history, latencies, Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    /** Returns this outcome with another record and history. */
    public TrialOutcome with(TrialRecord other, History operations) {
        return new TrialOutcome(other, operations, latencies, counts, withUnanswered);
    }
}
