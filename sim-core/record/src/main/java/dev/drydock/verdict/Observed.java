package dev.drydock.verdict;

import dev.drydock.record.MeasureSummary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/** What the trials of a variant measured, as far as {@link BoundJudge} needs it. */
public interface Observed {
    /** Returns the number of trials. */
    int trials();

    /** Returns a bound for each service that it {@linkplain Bound#covered covers}. */
    List<Bound> covered(Bound bound);

    /** Returns a measure over the trials; empty if none has a value. */
    Optional<MeasureSummary> summary(String measure);

    /** Like {@link #summary}, for a measure with a bound, and with the requests that were never answered. */
    Optional<MeasureSummary> withUnanswered(String measure);

    /** Returns {@link LateShare} over the trials, for the bound of one service; empty if it does not apply. */
    Optional<MeasureSummary> late(Bound bound);

    /** Returns the latencies of all trials together, by kind. */
    Map<String, Histogram> latencies();
}
