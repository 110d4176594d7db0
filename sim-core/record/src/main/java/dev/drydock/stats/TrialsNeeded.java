package dev.drydock.stats;

import dev.drydock.record.Estimate;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * The number of trials that a paired t test needs, by Guenther, "Sample Size Formulas for Normal Theory t Tests" (The
 * American Statistician 35, 1981).
 */
public final class TrialsNeeded {
    private TrialsNeeded() {}

    /**
     * Returns the total number of trials after which an interval probably excludes a value, if the variance is as it now
     * appears.
     *
     * @param estimate from at least two trials
     * @param distance of the value from the real mean; above 0
     */
    public static long toExclude(Estimate estimate, double distance) {
        double level = 1 - estimate.confidence();
        double half = Math.max(estimate.high() - estimate.value(), estimate.value() - estimate.low());
        double error =
                half / new TDistribution(null, estimate.samples() - 1).inverseCumulativeProbability(1 - level / 2);
        return of(error * Math.sqrt(estimate.samples()), distance, level, Comparison.POWER);
    }

    /**
     * Returns the total number of trials that detect a difference.
     *
     * @param deviation standard deviation of the difference between trials
     * @param level the two-sided significance level, such as 0.05
     * @param power the probability of detecting the difference, such as 0.8
     */
    static long of(double deviation, double difference, double level, double power) {
        NormalDistribution normal = new NormalDistribution(null, 0, 1);
        double quantile = normal.inverseCumulativeProbability(1 - level / 2);
        double effect = (quantile + normal.inverseCumulativeProbability(power)) * deviation / difference;
        return Math.max(2, (long) Math.ceil(effect * effect + quantile * quantile / 2));
    }
}
