package dev.drydock.sim.random;

import org.apache.commons.math3.util.FastMath;

record Pareto(double scale, double shape) implements Distribution {
    Pareto {
        Checks.require(Checks.isAbove(scale, 0), "the scale of a Pareto time must be above 0", scale);
        Checks.require(Checks.isAbove(shape, 0), "the shape of a Pareto time must be above 0", shape);
    }

    /** The logarithm of a Pareto time over its scale is exponential. */
    @Override
    public long sample(RandomStream random) {
        return Checks.nanos(scale * FastMath.exp(random.nextExponential() / shape));
    }

    @Override
    public double mean() {
        return shape > 1 ? scale * shape / (shape - 1) : Double.POSITIVE_INFINITY;
    }

    @Override
    public double variance() {
        double least = shape - 1;
        return shape > 2 ? scale * scale * shape / (least * least * (shape - 2)) : Double.POSITIVE_INFINITY;
    }
}
