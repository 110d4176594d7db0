package dev.drydock.stats;

import java.util.Arrays;
import java.util.List;

/**
 * Independent numbers from one distribution, such as the values of a measure in all trials: at least one, all finite.
 *
 * <p>Invariant: {@code sorted} is in ascending order.
 */
public final class Samples {
    private final double[] sorted;

    private Samples(double[] sorted) {
        this.sorted = sorted;
    }

    /**
     * Creates samples from values in any order.
     *
     * @throws IllegalArgumentException if there are none, or if one is not finite
     */
    public static Samples of(double... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("there must be at least one sample");
        }
        for (double value : values) {
            if (!Double.isFinite(value)) {
                throw new IllegalArgumentException("a sample must be a finite number, not " + value);
            }
        }
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return new Samples(sorted);
    }

    /** Creates samples as {@link #of(double...)} does. */
    public static Samples of(List<Double> values) {
        return of(values.stream().mapToDouble(Double::doubleValue).toArray());
    }

    public int size() {
        return sorted.length;
    }

    public double min() {
        return sorted[0];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }

    /** Returns the order statistic of a rank, from 1 for the smallest to {@link #size()} for the largest. */
    public double ranked(int rank) {
        return sorted[rank - 1];
    }

    public double[] toSortedArray() {
        return sorted.clone();
    }

    /**
     * Returns a quantile by linear interpolation between order statistics: definition 7 of Hyndman and Fan, "Sample
     * Quantiles in Statistical Packages" (The American Statistician 50, 1996), which is the default of R and NumPy.
     *
     * @param q from 0, the minimum, to 1, the maximum
     */
    public double quantile(double q) {
        if (!(q >= 0 && q <= 1)) {
            throw new IllegalArgumentException("a quantile must be from 0 to 1, not " + q);
        }
        double position = (sorted.length - 1) * q;
        int below = (int) position;
        if (below == sorted.length - 1) {
            return max();
        }
        double low = sorted[below];
        return low + (position - below) * (sorted[below + 1] - low);
    }

    /** Returns true if every sample is 0 or 1, so that they indicate an event. */
    public boolean areIndicators() {
        return Arrays.stream(sorted).allMatch(value -> value == 0 || value == 1);
    }
}
