package dev.drydock.record.course;

import org.HdrHistogram.Histogram;

/**
 * Reads rising percentiles of a histogram in one pass. {@link Histogram#getValueAtPercentile} gives the same values, but starts
 * at zero for each of them. The histogram must not change meanwhile.
 */
public final class Percentiles {
    private final Histogram histogram;

    /** The lowest value of the current bucket. */
    private long value;

    /** The number of values in lower buckets. */
    private long below;

    public Percentiles(Histogram histogram) {
        this.histogram = histogram;
        this.value = histogram.getMinValue();
    }

    /** Returns the value at a percentile from 0 to 100; 0 if the histogram is empty. */
    public long at(double percentile) {
        long total = histogram.getTotalCount();
        long rank = (long) Math.ceil(Math.nextAfter(percentile, Double.NEGATIVE_INFINITY) * (double) total / 100);
        if (rank <= below || rank > total) {
            return histogram.getValueAtPercentile(percentile);
        }
        long count = histogram.getCountAtValue(value);
        while (below + count < rank) {
            below += count;
            value += histogram.sizeOfEquivalentValueRange(value);
            count = histogram.getCountAtValue(value);
        }
        return histogram.highestEquivalentValue(value);
    }
}
