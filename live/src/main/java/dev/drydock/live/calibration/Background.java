package dev.drydock.live.calibration;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Processor time that real nodes use at every measured load without delaying operations, as when idle threads spin and wake. It
 * is fitted so that it does not inflate the costs, and is no part of the model.
 */
record Background(double leaderCores, double followerCores) {

    /** Returns what best fills the gaps between the simulations and the measurements of the same loads. */
    static Background between(List<Performance> simulated, List<Performance> measured) {
        return new Background(
                cores(simulated, measured, Performance::leaderNanos),
                cores(simulated, measured, Performance::followerNanos));
    }

    /** Minimises the squares of the relative errors. */
    private static double cores(
            List<Performance> simulated, List<Performance> measured, ToDoubleFunction<Performance> nanos) {
        double gaps = 0;
        double weights = 0;
        for (int i = 0; i < measured.size(); i++) {
            double live = nanos.applyAsDouble(measured.get(i));
            double cores = live * measured.get(i).throughput() / 1e9;
            if (cores > 0) {
                gaps += (1 - nanos.applyAsDouble(simulated.get(i)) / live) / cores;
                weights += 1 / (cores * cores);
            }
        }
        return gaps > 0 ? gaps / weights : 0;
    }

    /** Adds it to a simulation of a load with this many operations in a second. */
    Performance addedTo(Performance simulated, double rate) {
        return new Performance(
                simulated.throughput(),
                simulated.medianNanos(),
                simulated.leaderNanos() + leaderCores * 1e9 / rate,
                simulated.followerNanos() + followerCores * 1e9 / rate,
                simulated.syncs());
    }
}
