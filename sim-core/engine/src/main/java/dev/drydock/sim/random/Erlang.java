package dev.drydock.sim.random;

record Erlang(int stages, double mean) implements Distribution {
    private static final int MOST = 1000;

    Erlang {
        Checks.require(stages >= 1 && stages <= MOST, "an Erlang time must have 1 to " + MOST + " stages", stages);
        Checks.require(Checks.isAbove(mean, 0), "the mean of an Erlang time must be above 0", mean);
    }

    @Override
    public long sample(RandomStream random) {
        double sum = 0;
        for (int stage = 0; stage < stages; stage++) {
            sum += random.nextExponential();
        }
        return Checks.nanos(mean / stages * sum);
    }

    @Override
    public double variance() {
        return mean * mean / stages;
    }
}
