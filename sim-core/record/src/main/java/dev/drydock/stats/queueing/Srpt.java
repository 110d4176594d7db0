package dev.drydock.stats.queueing;

import org.apache.commons.math3.util.FastMath;

/**
 * M/M/1 in which the request with the shortest remaining service time is always served, interrupting others if
 * necessary. No order of service has a shorter mean sojourn time.
 *
 * @param arrivals λ, per unit of time
 * @param service μ, per unit of time
 */
public record Srpt(double arrivals, double service) implements QueueModel {
    /** Largest size considered, in mean sizes; larger ones have a probability below 1e-17. */
    private static final double LARGEST = 40;

    private static final int STEPS = 40_000;

    public Srpt {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the service rate", service);
        Numbers.requireStable(arrivals / service);
    }

    @Override
    public String name() {
        return "M/M/1-SRPT";
    }

    @Override
    public String source() {
        return "Schrage, Miller, The Queue M/G/1 with the Shortest Remaining Processing Time Discipline, 1966";
    }

    @Override
    public double utilisation() {
        return arrivals / service;
    }

    /**
     * Returns the mean over sizes x of the waiting time λ(∫0^x t²dF + x²(1-F(x))) / 2(1-ρ(x))² plus the residence time
     * ∫0^x dt/(1-ρ(t)), where ρ(x) is the load of requests of at most size x. Sizes are in mean service times.
     */
    @Override
    public double meanSojourn() {
        double step = LARGEST / STEPS;
        double residence = 0;
        double mean = 0;
        for (int i = 0; i < STEPS; i++) {
            double middle = (i + 0.5) * step;
            double half = step / 2 / (1 - loadUpTo(middle));
            residence += half;
            mean += (waitOf(middle) + residence) * FastMath.exp(-middle) * step;
            residence += half;
        }
        return mean / service;
    }

    private double loadUpTo(double size) {
        return utilisation() * (1 - FastMath.exp(-size) * (1 + size));
    }

    private double waitOf(double size) {
        double idle = 1 - loadUpTo(size);
        // ∫0^x t² e^-t dt + x² e^-x = 2 (1 - e^-x (1 + x))
        double secondMoment = 2 * (1 - FastMath.exp(-size) * (1 + size));
        return utilisation() * secondMoment / (2 * idle * idle);
    }
}
