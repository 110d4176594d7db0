package dev.drydock.sim.random;

import java.util.Arrays;
import org.apache.commons.math3.util.FastMath;

/**
 * Zipf's distribution over ranks 0 to count - 1: rank k has a probability proportional to (k + 1)^-exponent.
 *
 * <p>Sampled by rejection-inversion, in constant time and memory for any count (W. Hörmann, G. Derflinger:
 * "Rejection-inversion to generate variates from monotone discrete distributions", ACM TOMACS 6(3), 1996).
 */
public final class Zipf {
    private final int count;
    private final double exponent;
    private final double low;
    private final double high;
    private final double sure;

    /**
     * @param count number of ranks, at least 1
     * @param exponent at least 0; with 0, all ranks are equally likely
     */
    public Zipf(int count, double exponent) {
        Checks.require(count >= 1, "a Zipf distribution needs at least one rank", count);
        Checks.require(Checks.isFrom(exponent, 0), "the exponent of a Zipf distribution must be at least 0", exponent);
        this.count = count;
        this.exponent = exponent;
        this.low = integral(1.5) - 1;
        this.high = integral(count + 0.5);
        this.sure = 2 - inverse(integral(2.5) - density(2));
    }

    /** Returns the probability of each rank. */
    public double[] shares() {
        double[] shares = new double[count];
        Arrays.setAll(shares, rank -> density(rank + 1));
        double sum = Arrays.stream(shares).sum();
        Arrays.setAll(shares, rank -> shares[rank] / sum);
        return shares;
    }

    /** Draws a rank; 0 is the most likely. */
    public int sample(RandomStream random) {
        while (true) {
            double u = high + random.nextDouble() * (low - high);
            double x = inverse(u);
            int k = (int) Math.max(1, Math.min(count, x + 0.5));
            if (k - x <= sure || u >= integral(k + 0.5) - density(k)) {
                return k - 1;
            }
        }
    }

    /** The hat: x^-exponent. */
    private double density(double x) {
        return FastMath.exp(-exponent * FastMath.log(x));
    }

    /** The hat's integral from 1 to x, the paper's H. */
    private double integral(double x) {
        double log = FastMath.log(x);
        double t = (1 - exponent) * log;
        return t == 0 ? log : FastMath.expm1(t) / t * log;
    }

    private double inverse(double y) {
        double t = Math.max(-1, y * (1 - exponent));
        return FastMath.exp(y * logRatio(t));
    }

    /** Returns log(1 + t) / t, exact enough to draw with; {@code log1p} would take most of the time of a sample. */
    private static double logRatio(double t) {
        return Math.abs(t) < 1e-4 ? 1 - t * (1.0 / 2 - t * (1.0 / 3 - t / 4)) : FastMath.log(1 + t) / t;
    }
}
