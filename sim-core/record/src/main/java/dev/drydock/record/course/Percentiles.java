package dev.drydock.record.course;

import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Reads rising percentiles of a histogram in one pass. {@link Histogram#getValueAtPercentile} gives the same values, but starts
 * at zero for each of them. The histogram must not change meanwhile.
 */
public final class Percentiles {
    /** About this many buckets are passed at once, because the histogram adds them up faster than it finds each. */
    private static final int STRIDE = 64;

    private final Histogram[] parts;

    /** Tells the bounds of buckets. */
    private final Histogram scale;

    private long total;
    private long min = Long.MAX_VALUE;
    private long max;

    /** The lowest value of the current bucket. */
    private long value;

    /** The number of values in lower buckets. */
    private long below;

    public Percentiles(Histogram histogram) {
        this(List.of(histogram));
    }

    /** Reads histograms of one precision as if they were added up, which would take longer than reading them. */
    Percentiles(List<Histogram> histograms) {
        this.scale = histograms.getFirst();
        this.parts =
                histograms.stream().filter(each -> each.getTotalCount() > 0).toArray(Histogram[]::new);
        for (Histogram part : parts) {
            total += part.getTotalCount();
            min = Math.min(min, part.getMinValue());
            max = Math.max(max, part.getMaxValue());
        }
        this.value = min;
    }

    /** Returns the value at a percentile from 0 to 100; 0 if the histogram is empty. */
    public long at(double percentile) {
        if (total == 0) {
            return 0;
        }
        long rank = rank(percentile);
        if (rank <= below) {
            value = min;
            below = 0;
        }
        approach(rank, STRIDE);
        approach(rank, 1);
        return percentile == 0 ? value : scale.highestEquivalentValue(value);
    }

    /** Returns the position of a percentile among the sorted values, from 1. */
    long rank(double percentile) {
        double share = Math.nextAfter(percentile, Double.NEGATIVE_INFINITY) * (double) total / 100;
        return Math.max(1, Math.min(total, (long) Math.ceil(share)));
    }

    /** Passes up to this number of buckets at a time, as long as the value of this rank lies beyond them. */
    private void approach(long rank, int buckets) {
        while (true) {
            long last = lastOf(value, buckets);
            long count = count(value, last);
            if (below + count >= rank) {
                return;
            }
            below += count;
            value = scale.nextNonEquivalentValue(last);
        }
    }

    /** Returns a value in the last of up to this number of buckets, and not beyond the maximum. */
    private long lastOf(long from, int buckets) {
        return from + (buckets - 1) * Math.min((max - from) / STRIDE, scale.sizeOfEquivalentValueRange(from));
    }

    private long count(long from, long last) {
        long count = 0;
        for (Histogram part : parts) {
            count += part.getCountBetweenValues(from, last);
        }
        return count;
    }
}
