package dev.drydock.sim.random;

import org.apache.commons.math3.util.FastMath;

record Lognormal(double mu, double sigma) implements Distribution {
    /** The standard normal's 99th percentile. */
    private static final double Z99 = 2.3263478740408408;

    Lognormal {
        Checks.require(
                mu >= -Double.MAX_VALUE && mu <= Double.MAX_VALUE, "the mu of a lognormal time must be finite", mu);
        Checks.require(Checks.isFrom(sigma, 0), "the sigma of a lognormal time must be at least 0", sigma);
    }

    static Lognormal ofQuantiles(double median, double p99) {
        Checks.require(Checks.isAbove(median, 0), "the median of a lognormal time must be above 0", median);
        Checks.require(
                Checks.isFrom(p99, median), "the p99 of a lognormal time must be at least its median " + median, p99);
        return new Lognormal(FastMath.log(median), FastMath.log(p99 / median) / Z99);
    }

    static Lognormal ofMean(double mean, double sigma) {
        Checks.require(Checks.isAbove(mean, 0), "the mean of a lognormal time must be above 0", mean);
        return new Lognormal(FastMath.log(mean) - sigma * sigma / 2, sigma);
    }

    @Override
    public long sample(RandomStream random) {
        return Checks.nanos(FastMath.exp(mu + sigma * random.nextGaussian()));
    }

    @Override
    public double mean() {
        return FastMath.exp(mu + sigma * sigma / 2);
    }

    @Override
    public double variance() {
        return FastMath.expm1(sigma * sigma) * mean() * mean();
    }
}
