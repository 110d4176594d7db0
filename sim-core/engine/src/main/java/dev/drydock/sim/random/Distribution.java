package dev.drydock.sim.random;

/**
 * A distribution of times: latencies, service times, interarrival times. Samples are whole nanoseconds, never negative,
 * and at most {@link #LONGEST}.
 *
 * <p>The samples are the same on every machine: they are computed with integer and basic floating-point arithmetic and
 * Commons Math's {@code FastMath}. The distributions created here are values: equal if their parameters are. Parameters are in
 * nanoseconds unless stated otherwise; a parameter out of range causes an {@link IllegalArgumentException}.
 */
public interface Distribution {
    /** The longest sample, 2^61 ns, about 73 years; longer ones are cut to it. */
    long LONGEST = 1L << 61;

    /** Draws a time in nanoseconds, at least 0. */
    long sample(RandomStream random);

    /** Returns the mean of the samples in nanoseconds, before rounding to whole nanoseconds. */
    double mean();

    /**
     * Returns the variance of the samples in square nanoseconds, before rounding to whole nanoseconds; {@link
     * Double#POSITIVE_INFINITY} if there is none.
     */
    double variance();

    /** Returns the squared coefficient of variation: variance / mean²; NaN unless the mean is above 0. */
    default double cv2() {
        double mean = mean();
        return mean > 0 && mean < Double.POSITIVE_INFINITY ? variance() / (mean * mean) : Double.NaN;
    }

    /** Always this time, at least 0. */
    static Distribution constant(long nanos) {
        return new Constant(nanos);
    }

    /**
     * Uniform over the whole nanoseconds from min to max, both included; {@code 0 <= min <= max}.
     */
    static Distribution uniform(long min, long max) {
        return new Uniform(min, max);
    }

    /**
     * Exponential.
     *
     * @param mean above 0
     */
    static Distribution exponential(double mean) {
        return new Exponential(mean);
    }

    /**
     * Normal, truncated at 0: a negative draw is repeated. That raises the mean above {@code centre} by spread
     * φ(centre/spread) / Φ(centre/spread): a negligible amount from centre = 3 spreads on, 29 % at one spread, 0.8
     * spreads at centre 0. {@link #mean} returns the raised mean.
     *
     * @param centre the mean before the truncation, at least 0
     * @param spread the standard deviation before the truncation, at least 0
     */
    static Distribution normal(double centre, double spread) {
        return new Normal(centre, spread);
    }

    /**
     * Lognormal by two of its quantiles.
     *
     * @param median above 0
     * @param p99 the 99th percentile, at least the median
     */
    static Distribution lognormal(double median, double p99) {
        return Lognormal.ofQuantiles(median, p99);
    }

    /**
     * Lognormal by the mean and standard deviation of the logarithm of its nanoseconds.
     *
     * @param sigma at least 0
     */
    static Distribution lognormalOfLog(double mu, double sigma) {
        return new Lognormal(mu, sigma);
    }

    /**
     * Lognormal by its mean and the standard deviation of its logarithm; its squared coefficient of variation is
     * exp(sigma^2) - 1.
     *
     * @param mean above 0
     * @param sigma at least 0
     */
    static Distribution lognormalOfMean(double mean, double sigma) {
        return Lognormal.ofMean(mean, sigma);
    }

    /**
     * Erlang: the sum of {@code stages} independent exponential times; its squared coefficient of variation is
     * 1/stages.
     *
     * @param stages 1 to 1000
     * @param mean of the sum, above 0
     */
    static Distribution erlang(int stages, double mean) {
        return new Erlang(stages, mean);
    }

    /**
     * Gamma.
     *
     * @param mean above 0
     * @param cv2 its squared coefficient of variation, above 0; 1 is exponential, 1/k is Erlang with k stages
     */
    static Distribution gamma(double mean, double cv2) {
        return Gamma.ofMean(mean, cv2);
    }

    /**
     * Hyperexponential: exponential with one of several means.
     *
     * @param shares the probability of each phase, as weights; at least one, none negative, not all 0
     * @param means of the phases, each above 0
     */
    static Distribution hyperexponential(double[] shares, double[] means) {
        return new Hyperexponential(shares, means);
    }

    /**
     * Hyperexponential with two phases and balanced means: each phase contributes half of the mean (W. Whitt:
     * "Approximating a point process by a renewal process, I", Operations Research 30, 1982).
     *
     * @param mean above 0
     * @param cv2 the squared coefficient of variation, at least 1
     */
    static Distribution hyperexponential(double mean, double cv2) {
        return Hyperexponential.balanced(mean, cv2);
    }

    /**
     * One of two times.
     *
     * @param share probability of the long one, 0 to 1
     */
    static Distribution bimodal(long shorter, long longer, double share) {
        return new Bimodal(shorter, longer, share);
    }

    /**
     * Pareto (type I): P(X > x) = (scale / x)^shape. Its mean is infinite when the shape is 1 or less.
     *
     * @param scale the shortest time, above 0
     * @param shape the tail's exponent, above 0; smaller is heavier
     */
    static Distribution pareto(double scale, double shape) {
        return new Pareto(scale, shape);
    }

    /**
     * Pareto truncated at a bound, so that its mean is finite for every shape.
     *
     * @param scale the shortest time, above 0
     * @param shape the tail's exponent, above 0
     * @param bound the longest time, above the scale
     */
    static Distribution boundedPareto(double scale, double shape, double bound) {
        return new BoundedPareto(scale, shape, bound);
    }

    /**
     * One of these values at random; at least one value, none negative. A value that occurs twice is twice as likely.
     */
    static Distribution empirical(long... values) {
        return new Empirical(values);
    }

    /**
     * One of these values, with a probability proportional to its count: a histogram.
     *
     * @param counts one for each value, none negative, with a sum of 1 to 2^62
     */
    static Distribution empirical(long[] values, long[] counts) {
        return new Frequencies(values, counts);
    }

    /**
     * Returns this distribution plus a constant, such as a propagation delay in addition to jitter.
     *
     * @param offset at least 0
     */
    default Distribution plus(long offset) {
        return offset == 0 ? this : new Shifted(this, offset);
    }
}
