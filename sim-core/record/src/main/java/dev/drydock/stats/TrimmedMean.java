package dev.drydock.stats;

import dev.drydock.record.Estimate;
import java.util.Arrays;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The mean without the lowest and the highest fifth of the samples, which makes it robust against outliers, with the t
 * interval of Tukey and McLaughlin ("Less Vulnerable Confidence and Significance Procedures for Location", Sankhya A
 * 25, 1963). With up to four samples it is the plain mean.
 *
 * @param value the trimmed mean
 * @param deviation standard deviation after replacing each dropped sample by the nearest kept one; 0 for a single
 *     sample
 * @param samples number of samples, including the dropped ones
 */
public record TrimmedMean(double value, double deviation, int samples) {

    /**
     * Computes the trimmed mean of samples in any order.
     *
     * @throws IllegalArgumentException if there are none, or if one is not finite
     */
    public static TrimmedMean of(double... values) {
        double[] sorted = Samples.of(values).toSortedArray();
        int count = sorted.length;
        int dropped = dropped(count);
        double low = sorted[dropped];
        double high = sorted[count - 1 - dropped];
        if (low == high) {
            return new TrimmedMean(low, 0, count);
        }
        double mean = StatUtils.mean(sorted, dropped, count - 2 * dropped);
        Arrays.fill(sorted, 0, dropped, low);
        Arrays.fill(sorted, count - dropped, count, high);
        return new TrimmedMean(mean, Math.sqrt(StatUtils.variance(sorted)), count);
    }

    /** Returns the trimmed mean with its interval. A single sample gives no interval. */
    public Estimate interval(double confidence) {
        double half = samples == 1 ? 0 : halfWidth(confidence);
        return new Estimate(value, value - half, value + half, confidence, samples);
    }

    /** Returns the standard error of the trimmed mean. */
    public double standardError() {
        return deviation / ((1 - 2.0 * dropped(samples) / samples) * Math.sqrt(samples));
    }

    /** Returns half the width of the interval; infinite for a single sample, which does not show how samples vary. */
    public double halfWidth(double confidence) {
        return halfWidthWith(samples, confidence);
    }

    /**
     * Returns half the width that the interval would have with another number of samples, if the standard error is
     * inversely proportional to the square root of that number.
     */
    public double halfWidthWith(int samples, double confidence) {
        if (!(confidence > 0 && confidence < 1)) {
            throw new IllegalArgumentException("a confidence level must be above 0 and below 1, not " + confidence);
        }
        if (samples < 2 || this.samples < 2) {
            return Double.POSITIVE_INFINITY;
        }
        int freedom = samples - 2 * dropped(samples) - 1;
        double quantile = new TDistribution(null, freedom).inverseCumulativeProbability((1 + confidence) / 2);
        return quantile * standardError() * Math.sqrt((double) this.samples / samples);
    }

    /** Returns the number of samples dropped at each end. */
    private static int dropped(int samples) {
        return samples / 5;
    }
}
