package dev.drydock.record.course;

import java.util.Arrays;
import org.HdrHistogram.Histogram;

/**
 * The latencies of one interval of a time series, rounded as in a {@link Histogram}. Most intervals have few, and to sort
 * those is much quicker than to search and clear a histogram's thousands of buckets.
 */
final class IntervalLatencies {
    private static final int SIGNIFICANT_DIGITS = 2;
    private static final int FEW = 128;

    private final QuickHistogram many = new QuickHistogram(SIGNIFICANT_DIGITS);

    /** The first latencies; they move into the histogram when one more comes. */
    private final long[] few = new long[FEW];

    private long count;

    /** Records a latency, which must not be negative. */
    void record(long nanos) {
        // The histogram refuses a negative one.
        if (count < FEW && nanos >= 0) {
            few[(int) count] = nanos;
        } else {
            if (count == FEW) {
                moveFew();
            }
            many.record(nanos);
        }
        count++;
    }

    private void moveFew() {
        for (long each : few) {
            many.record(each);
        }
    }

    long count() {
        return count;
    }

    /** Returns a percentile from 1 to 100, or 0 without latencies. */
    long percentile(int percent) {
        Histogram histogram = many.histogram();
        if (count > FEW) {
            return percent == 100 ? histogram.getMaxValue() : histogram.getValueAtPercentile(percent);
        }
        Arrays.sort(few, 0, (int) count);
        return count == 0 ? 0 : histogram.highestEquivalentValue(few[(percent * (int) count - 1) / 100]);
    }

    void clear() {
        if (count > FEW) {
            many.histogram().reset();
        }
        count = 0;
    }
}
