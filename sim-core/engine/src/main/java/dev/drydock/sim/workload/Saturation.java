package dev.drydock.sim.workload;

import dev.drydock.sim.random.Distribution;

/**
 * Decides from rates alone that a queue without a limit has no steady state. Near the capacity it grows too slowly and too
 * unevenly for a short trial to show that.
 */
public final class Saturation {
    /** Loads that differ from 100 % by less than this are 100 %. */
    private static final double ROUNDING = 1e-9;

    private Saturation() {}

    /**
     * Returns true if the load is above the capacity at all times, or equal to it with random arrivals or work. Returns
     * false if the rate changes over time or is unknown, or if the work has no finite mean.
     *
     * @param load the work that arrives as a share of the capacity
     */
    public static boolean isCertain(ArrivalSpec arrivals, Distribution work, double load) {
        boolean poisson = arrivals instanceof ArrivalSpec.Poisson || arrivals instanceof ArrivalSpec.Batch;
        boolean random = poisson || work.variance() > 0;
        return (poisson || arrivals instanceof ArrivalSpec.Constant)
                && Double.isFinite(load)
                && load > (random ? 1 - ROUNDING : 1 + ROUNDING);
    }
}
