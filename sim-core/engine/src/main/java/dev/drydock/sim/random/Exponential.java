package dev.drydock.sim.random;

record Exponential(double mean) implements Distribution {
    Exponential {
        Checks.require(Checks.isAbove(mean, 0), "the mean of an exponential time must be above 0", mean);
    }

    @Override
    public long sample(RandomStream random) {
        return Checks.nanos(mean * random.nextExponential());
    }

    @Override
    public double variance() {
        return mean * mean;
    }
}
