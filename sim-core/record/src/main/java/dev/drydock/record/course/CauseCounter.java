package dev.drydock.record.course;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Population;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Counts the things that meet one fate, by cause. Its user numbers the causes from 0, and puts them into words only
 * after the trial, and only those that happened.
 */
public final class CauseCounter {
    private static final long[] NONE = {};

    private final Fate fate;
    private long[] counts = NONE;
    private long[] firstNanos = NONE;

    /** Creates a counter, which allocates nothing more until something is counted. */
    public CauseCounter(Fate fate) {
        this.fate = fate;
    }

    /** Counts one thing, which met its fate at this time. */
    public void count(int cause, long nanos) {
        count(cause, nanos, 1);
    }

    /** Counts several things, which met their fate at this time. */
    public void count(int cause, long nanos, long things) {
        if (cause >= counts.length) {
            int length = Math.max(cause + 1, 2 * counts.length);
            counts = Arrays.copyOf(counts, length);
            firstNanos = Arrays.copyOf(firstNanos, length);
        }
        if (things > 0 && (counts[cause] == 0 || nanos < firstNanos[cause])) {
            firstNanos[cause] = nanos;
        }
        counts[cause] += things;
    }

    /**
     * Adds a count for each cause that happened.
     *
     * @param measure see {@link CauseCount#measure}
     * @param among see {@link CauseCount#among}
     * @param causes gives the words for a number; counts whose causes have the same name are added up
     */
    public void record(Population of, String measure, long among, IntFunction<Cause> causes, Recording recording) {
        for (int cause = 0; cause < counts.length; cause++) {
            if (counts[cause] > 0) {
                recording.add(new CauseCount(
                        of, fate, measure, causes.apply(cause), counts[cause], among, firstNanos[cause]));
            }
        }
    }
}
