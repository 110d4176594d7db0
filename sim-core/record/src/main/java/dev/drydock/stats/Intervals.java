package dev.drydock.stats;

import dev.drydock.record.Estimate;
import org.apache.commons.math3.distribution.BetaDistribution;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/** Estimates with confidence intervals. Confidence levels must be between 0 and 1, such as 0.95. */
public final class Intervals {
    private Intervals() {}

    /**
     * Returns the mean with Student's t interval, which is exact for normal samples and a good approximation for the
     * means of many other distributions. A single sample gives no interval.
     */
    public static Estimate mean(Samples samples, double confidence) {
        requireConfidence(confidence);
        double[] values = samples.toSortedArray();
        int count = values.length;
        // The mean of equal numbers is that number; their sum may have a rounding error.
        double mean = samples.min() == samples.max() ? samples.min() : StatUtils.mean(values);
        if (count == 1) {
            return new Estimate(mean, mean, mean, confidence, 1);
        }
        double standardError = Math.sqrt(StatUtils.variance(values, mean) / count);
        double half = standardError == 0 ? 0 : standardError * standardErrors(count, confidence);
        return new Estimate(mean, mean - half, mean + half, confidence, count);
    }

    /** Returns how many standard errors the interval of a mean of at least two values reaches to each side. */
    public static double standardErrors(int count, double confidence) {
        return new TDistribution(null, count - 1).inverseCumulativeProbability((1 + confidence) / 2);
    }

    /**
     * Returns the mean of numbers from 0 to {@code most}, with an interval that stays in that range. The interval
     * contains every mean that is at most t standard errors from the sample mean, where t is Student's quantile. Unlike
     * in Student's interval, the assumed variance depends on the mean: it is proportional to {@code m (1 - m / most)},
     * as in Wilson's interval for proportions (Journal of the American Statistical Association 22, 1927), with the
     * dispersion of the samples.
     *
     * <p>If the samples vary little relative to their mean, the result is close to Student's interval. If times or
     * counts vary much, it extends further up than down, and contains the real mean more often than Student's. A single
     * sample gives no interval; equal samples give one of width 0.
     *
     * @param most the largest possible value; infinity if there is none
     * @throws IllegalArgumentException if a sample is outside the range
     */
    public static Estimate mean(Samples samples, double most, double confidence) {
        return mean(samples, most, 0, confidence);
    }

    /** Like the method without a step, but samples that vary have at least the variance of rounding to this {@link Resolution}. */
    static Estimate mean(Samples samples, double most, double step, double confidence) {
        if (samples.min() < 0 || samples.max() > most) {
            throw new IllegalArgumentException(
                    "samples must be from 0 to " + most + ", not from " + samples.min() + " to " + samples.max());
        }
        Estimate student = mean(samples, confidence);
        double half = student.high() - student.value();
        double mean = student.value();
        if (!(half > 0)) {
            return student;
        }
        if (mean >= most) {
            // The samples differ only in their last digit.
            return new Estimate(mean, samples.min(), mean, confidence, student.samples());
        }
        if (step > 0) {
            half = Math.max(half, step / Math.sqrt(12.0 * samples.size()) * standardErrors(samples.size(), confidence));
        }
        double spread = half * half / (mean * (1 - mean / most));
        double middle = mean + spread / 2;
        double top = middle + Math.sqrt(spread * spread / 4 + half * half);
        double high = Math.min(most, top / (1 + spread / most));
        return new Estimate(
                mean, Math.min(mean, mean / top * mean), Math.max(mean, high), confidence, student.samples());
    }

    /** Returns the median with an interval, see {@link #quantile}. */
    public static Estimate median(Samples samples, double confidence) {
        return quantile(samples, 0.5, confidence);
    }

    /**
     * Returns a quantile with an interval between two order statistics, which is valid for every continuous
     * distribution and conservative for others (Conover, "Practical Nonparametric Statistics", section 3.2). If there
     * are too few samples for the requested confidence, the interval is their whole range, and the estimate contains
     * the confidence that it achieves. A single sample gives no interval.
     */
    public static Estimate quantile(Samples samples, double q, double confidence) {
        requireConfidence(confidence);
        int count = samples.size();
        double value = samples.quantile(q);
        if (count == 1) {
            return new Estimate(value, value, value, confidence, 1);
        }
        BinomialDistribution below = new BinomialDistribution(null, count, q);
        double tail = (1 - confidence) / 2;
        int low = Math.max(1, below.inverseCumulativeProbability(tail));
        int high = Math.min(count, below.inverseCumulativeProbability(1 - tail) + 1);
        if (coverage(below, low, high) < confidence) {
            low = 1;
            high = count;
        }
        double reached = Math.min(confidence, coverage(below, low, high));
        return new Estimate(
                value, Math.min(value, samples.ranked(low)), Math.max(value, samples.ranked(high)), reached, count);
    }

    /** Returns the probability that the quantile is between the order statistics of two ranks. */
    private static double coverage(BinomialDistribution below, int low, int high) {
        return below.cumulativeProbability(high - 1) - below.cumulativeProbability(low - 1);
    }

    /**
     * Returns the proportion of successes with the exact interval of Clopper and Pearson ("The Use of Confidence or
     * Fiducial Limits", Biometrika 26, 1934), which is valid for every proportion, even if all or none succeeded.
     *
     * @throws IllegalArgumentException unless {@code 0 <= successes <= count} and {@code count >= 1}
     */
    public static Estimate share(int successes, int count, double confidence) {
        requireConfidence(confidence);
        if (count < 1 || successes < 0 || successes > count) {
            throw new IllegalArgumentException(
                    "successes must be from 0 to the count, which is at least 1, not " + successes + " of " + count);
        }
        double tail = (1 - confidence) / 2;
        int failures = count - successes;
        double low = successes == 0
                ? 0
                : new BetaDistribution(null, successes, failures + 1).inverseCumulativeProbability(tail);
        double high = failures == 0
                ? 1
                : new BetaDistribution(null, successes + 1, failures).inverseCumulativeProbability(1 - tail);
        return new Estimate((double) successes / count, low, high, confidence, count);
    }

    private static void requireConfidence(double confidence) {
        if (!(confidence > 0 && confidence < 1)) {
            throw new IllegalArgumentException("a confidence level must be above 0 and below 1, not " + confidence);
        }
    }
}
