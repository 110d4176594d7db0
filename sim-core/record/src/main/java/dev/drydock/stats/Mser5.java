package dev.drydock.stats;

import java.util.OptionalInt;

/**
 * Finds the end of the initial transient of a series: MSER-5 of White, Cobb and Spratt, "A Comparison of Five
 * Steady-State Truncation Heuristics for Simulation" (Winter Simulation Conference, 2000), after White, "An Effective
 * Truncation Heuristic for Bias Reduction in Simulation Output" (Simulation 69, 1997).
 *
 * <p>The series is divided into batches of five. The method chooses the truncation point at which the standard error of
 * the mean of the remaining batches, treated as independent, is smallest. A series averaged over several trials suits
 * it better than one of a single trial, which often has a spurious minimum at the end (Hoad, Robinson and Davies,
 * 2010).
 */
public final class Mser5 {
    /** Number of successive values in a batch. */
    public static final int BATCH = 5;

    private Mser5() {}

    /**
     * Returns the number of values to drop at the beginning, a multiple of {@link #BATCH}. Empty if the smallest
     * standard error is in the second half, which means that the series is too short (White, Cobb and Spratt, section
     * 2) or has no steady state; also empty if there are fewer than ten batches.
     */
    public static OptionalInt truncation(double[] series) {
        double[] batches = batchMeans(series);
        if (batches.length < 10) {
            return OptionalInt.empty();
        }
        int best = 0;
        double least = Double.POSITIVE_INFINITY;
        double sum = 0;
        double squares = 0;
        // Deviations from the last batch, so that the difference of the sums stays precise.
        double origin = batches[batches.length - 1];
        for (int from = batches.length - 1; from >= 0; from--) {
            double deviation = batches[from] - origin;
            sum += deviation;
            squares += deviation * deviation;
            double left = batches.length - from;
            double statistic = Math.max(0, squares - sum * sum / left) / (left * left);
            // The last few batches may be equal by chance, which does not mean that their mean is precise.
            if (left >= 5 && statistic <= least) {
                least = statistic;
                best = from;
            }
        }
        return 2 * best > batches.length ? OptionalInt.empty() : OptionalInt.of(best * BATCH);
    }

    /** Returns the means of successive batches; an incomplete batch at the end is dropped. */
    private static double[] batchMeans(double[] series) {
        double[] means = new double[series.length / BATCH];
        for (int batch = 0; batch < means.length; batch++) {
            double sum = 0;
            for (int i = 0; i < BATCH; i++) {
                sum += series[batch * BATCH + i];
            }
            means[batch] = sum / BATCH;
        }
        return means;
    }
}
