package dev.drydock.stats;

import dev.drydock.record.Estimate;
import java.util.OptionalLong;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The difference between two variants in one measure, trial by trial. With common random numbers, chance affects both
 * variants of a trial equally and cancels out in the difference, so that few trials are enough (Law, "Simulation
 * Modeling and Analysis", section 11.2).
 *
 * @param mean mean of left minus right, with Student's interval
 * @param deviation standard deviation of the difference between trials; 0 for a single trial
 * @param tTest two-sided p-value of the paired t test; 1 for a single trial
 * @param signedRank two-sided p-value of Wilcoxon's signed rank test, which does not assume that differences are
 *     normally distributed
 */
public record PairedDifference(Estimate mean, double deviation, double tTest, double signedRank) {

    /**
     * Compares samples that are paired by index, because they are from the same trials.
     *
     * @throws IllegalArgumentException if there are none, if their numbers differ, or if one is not finite
     */
    public static PairedDifference of(double[] left, double[] right, double confidence) {
        if (left.length != right.length) {
            throw new IllegalArgumentException("cannot pair " + left.length + " samples with " + right.length);
        }
        double[] differences = new double[left.length];
        for (int i = 0; i < left.length; i++) {
            differences[i] = left[i] - right[i];
        }
        Estimate mean = Intervals.mean(Samples.of(differences), confidence);
        double deviation = mean.low() == mean.high() ? 0 : Math.sqrt(StatUtils.variance(differences));
        return new PairedDifference(mean, deviation, tTest(mean, deviation), SignedRank.pValue(differences));
    }

    private static double tTest(Estimate mean, double deviation) {
        int trials = mean.samples();
        if (trials == 1 || mean.value() == 0) {
            return 1;
        }
        if (deviation == 0) {
            return 0;
        }
        double t = Math.abs(mean.value()) / (deviation / Math.sqrt(trials));
        return 2 * new TDistribution(null, trials - 1).cumulativeProbability(-t);
    }

    /** Returns the number of trials. */
    public int trials() {
        return mean.samples();
    }

    /** Returns the difference with the sides exchanged: right minus left. */
    public PairedDifference reversed() {
        Estimate other = new Estimate(-mean.value(), -mean.high(), -mean.low(), mean.confidence(), mean.samples());
        return new PairedDifference(other, deviation, tTest, signedRank);
    }

    /**
     * Returns the total number of trials that a paired t test needs to detect the difference, if its real size and
     * variance are as they currently appear. Empty if there is no visible difference, or if a single trial does not show how
     * much it varies.
     *
     * @param level the two-sided significance level, such as 0.05
     * @param power the probability of detecting the difference, such as 0.8
     */
    public OptionalLong trialsNeeded(double level, double power) {
        if (mean.value() == 0 || trials() == 1) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(TrialsNeeded.of(deviation, mean.value(), level, power));
    }
}
