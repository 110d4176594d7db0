package dev.drydock.sim.random;

import org.apache.commons.math3.util.FastMath;

record BoundedPareto(double scale, double shape, double bound) implements Distribution {
    BoundedPareto {
        Checks.require(Checks.isAbove(scale, 0), "the scale of a Pareto time must be above 0", scale);
        Checks.require(Checks.isAbove(shape, 0), "the shape of a Pareto time must be above 0", shape);
        Checks.require(
                Checks.isAbove(bound, scale), "the bound of a Pareto time must be above its scale " + scale, bound);
    }

    /** Inverts the distribution function. */
    @Override
    public long sample(RandomStream random) {
        double survival = 1 - random.nextDouble() * kept();
        return Checks.nanos(Math.min(bound, scale * FastMath.exp(-FastMath.log(survival) / shape)));
    }

    /** Returns the share of the unbounded distribution that is below the bound. */
    private double kept() {
        return 1 - FastMath.exp(shape * FastMath.log(scale / bound));
    }

    @Override
    public double mean() {
        return scale * shape * integral(1 - shape) / kept();
    }

    @Override
    public double variance() {
        double second = scale * scale * shape * integral(2 - shape) / kept();
        return second - mean() * mean();
    }

    /** Returns the integral of x^(power - 1) from 1 to bound / scale; expm1 keeps it exact around power 0. */
    private double integral(double power) {
        double ratio = bound / scale;
        return power == 0 ? FastMath.log(ratio) : FastMath.expm1(power * FastMath.log(ratio)) / power;
    }
}
