package dev.drydock.record.course;

import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** The requests that were never answered. Each is known to have taken at least its age. */
final class Unanswered {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** A request is overdue once it is this many times as old as the slowest answer. */
    private static final int OVERDUE = 5;

    /** Null while there are none, as in most trials. */
    private QuickHistogram ages;

    void add(long ageNanos) {
        if (ages == null) {
            ages = new QuickHistogram(SIGNIFICANT_DIGITS);
        }
        ages.record(ageNanos);
    }

    long count() {
        return ages == null ? 0 : ages.size();
    }

    /** Returns how many are so much older than all answered requests that no answer is to be expected. */
    long overdue(Histogram answered) {
        if (ages == null) {
            return 0;
        }
        long from = OVERDUE * answered.getMaxValue();
        long oldest = ages.histogram().getMaxValue();
        return oldest < from ? 0 : ages.histogram().getCountBetweenValues(from, oldest);
    }

    /** Adds the figures of a time with these requests at their ages, if there are any. */
    void figures(String name, List<String> figures, QuickHistogram answered, Map<String, Double> to) {
        if (ages != null) {
            LatencyFigures.measure(name, figures, with(answered), to);
        }
    }

    /** Returns the times of the answered requests, and the ages of these. */
    List<QuickHistogram> with(QuickHistogram answered) {
        return ages == null ? List.of(answered) : List.of(answered, ages);
    }
}
