package dev.drydock.stats;

import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.stat.ranking.NaturalRanking;
import org.apache.commons.math3.stat.ranking.TiesStrategy;

/**
 * The rank sum test of Mann and Whitney ("On a Test of Whether one of Two Random Variables is Stochastically Larger
 * than the Other", Annals of Mathematical Statistics 18, 1947), which tests whether the values of one sample tend to be
 * larger than those of another. It uses the normal approximation with corrections for ties and continuity, which is
 * good from about five values per sample. (The test of Commons Math has neither correction.)
 */
public final class RankSum {
    private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

    private RankSum() {}

    /**
     * Returns the two-sided p-value; 1 if all values are equal.
     *
     * @throws IllegalArgumentException if a sample is empty
     */
    public static double pValue(double[] left, double[] right) {
        return Math.min(1, 2 * NORMAL.cumulativeProbability(-score(left, right)));
    }

    /**
     * Returns the deviation of the rank sum from its expected value under equal distributions, in standard deviations;
     * at least 0.
     */
    static double score(double[] left, double[] right) {
        if (left.length == 0 || right.length == 0) {
            throw new IllegalArgumentException(
                    "both samples must have at least one value, not " + left.length + " and " + right.length);
        }
        double[] all = new double[left.length + right.length];
        System.arraycopy(left, 0, all, 0, left.length);
        System.arraycopy(right, 0, all, left.length, right.length);
        double[] ranks = new NaturalRanking(TiesStrategy.AVERAGE).rank(all);
        double count = all.length;
        double middle = (count + 1) / 2;
        double sum = 0;
        double squares = 0;
        for (int i = 0; i < ranks.length; i++) {
            double off = ranks[i] - middle;
            sum += i < left.length ? off : 0;
            squares += off * off;
        }
        // Variance of a sum of ranks drawn without replacement. Ties have equal ranks, which reduces it.
        double variance = left.length * (double) right.length / (count * (count - 1)) * squares;
        return variance == 0 ? 0 : Math.max(0, Math.abs(sum) - 0.5) / Math.sqrt(variance);
    }
}
