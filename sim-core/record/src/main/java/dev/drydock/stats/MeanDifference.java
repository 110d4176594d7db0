package dev.drydock.stats;

import dev.drydock.record.Estimate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The difference between the means of two samples, paired or not, whose interval can be had at any level.
 *
 * @param value after minus before
 * @param error its standard error
 * @param freedom degrees of freedom of that
 * @param samples number of pairs, or size of the smaller sample; at least 2
 * @param pValue two-sided
 */
public record MeanDifference(double value, double error, double freedom, int samples, double pValue) {

    /**
     * A difference among others.
     *
     * @param estimate with an interval that is as much wider as the correction demands
     * @param pValue corrected for the number of differences
     */
    public record Corrected(Estimate estimate, double pValue) {}

    /** Compares at least two pairs by the paired t test; values that are all 0 or 1 by the signed rank test. */
    public static MeanDifference paired(double[] before, double[] after) {
        PairedDifference paired = PairedDifference.of(after, before, 0.95);
        return new MeanDifference(
                paired.mean().value(),
                paired.deviation() / Math.sqrt(before.length),
                before.length - 1,
                before.length,
                areIndicators(before, after) ? Math.max(paired.tTest(), paired.signedRank()) : paired.tTest());
    }

    /**
     * Compares independent samples of at least two values by Welch's t test, which does not assume equal variances; values
     * that are all 0 or 1 by the rank sum test.
     */
    public static MeanDifference unpaired(double[] before, double[] after) {
        double ofBefore = StatUtils.variance(before) / before.length;
        double ofAfter = StatUtils.variance(after) / after.length;
        double value = StatUtils.mean(after) - StatUtils.mean(before);
        double variance = ofBefore + ofAfter;
        int samples = Math.min(before.length, after.length);
        double freedom = variance == 0
                ? samples - 1
                : variance
                        * variance
                        / (ofBefore * ofBefore / (before.length - 1) + ofAfter * ofAfter / (after.length - 1));
        double t = value == 0 ? 0 : Math.abs(value) / Math.sqrt(variance);
        double p = Double.isInfinite(t) ? 0 : 2 * new TDistribution(null, freedom).cumulativeProbability(-t);
        return new MeanDifference(
                value,
                Math.sqrt(variance),
                freedom,
                samples,
                areIndicators(before, after) ? Math.max(p, RankSum.pValue(before, after)) : p);
    }

    /** Two trials that both change from 0 to 1 have no variance, but prove little. */
    private static boolean areIndicators(double[] before, double[] after) {
        return Arrays.stream(before).allMatch(value -> value == 0 || value == 1)
                && Arrays.stream(after).allMatch(value -> value == 0 || value == 1);
    }

    /** Returns true if the samples are equal, pair by pair, or all have one value. Such a difference needs no test. */
    public boolean isNone() {
        return value == 0 && error == 0;
    }

    /**
     * Corrects differences for their number by Holm's method. Each interval has the level at which its test was decided, so
     * that the interval of a t test excludes 0 exactly if the difference is significant.
     */
    public static List<Corrected> corrected(List<MeanDifference> all, double confidence) {
        List<Double> tested = all.stream()
                .filter(each -> !each.isNone())
                .map(MeanDifference::pValue)
                .toList();
        Holm holm = Holm.of(tested);
        double level = 1 - confidence;
        int open = tested.size() - HolmCorrection.rejected(tested, level).size();
        List<Corrected> corrected = new ArrayList<>();
        int test = 0;
        for (MeanDifference each : all) {
            if (each.isNone()) {
                corrected.add(new Corrected(each.at(level), 1));
            } else {
                double p = holm.adjusted(test);
                corrected.add(new Corrected(each.at(p < level ? holm.levelOf(test, level) : level / open), p));
                test++;
            }
        }
        return corrected;
    }

    private Estimate at(double level) {
        double half =
                error == 0 ? 0 : error * new TDistribution(null, freedom).inverseCumulativeProbability(1 - level / 2);
        return new Estimate(value, value - half, value + half, 1 - level, samples);
    }
}
