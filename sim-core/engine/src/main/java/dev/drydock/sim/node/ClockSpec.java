package dev.drydock.sim.node;

import dev.drydock.sim.fault.DriftLimits;

/**
 * The clocks of the nodes: each node draws its offset and drift uniformly.
 *
 * @param offsetMinNanos how far a clock is ahead at the start; may be negative
 * @param offsetMaxNanos at least {@code offsetMinNanos}
 * @param driftMinPpm how much too fast a clock runs, in parts per million; negative when slow; above -1,000,000
 * @param driftMaxPpm at least {@code driftMinPpm}
 */
public record ClockSpec(long offsetMinNanos, long offsetMaxNanos, double driftMinPpm, double driftMaxPpm) {

    /** Every clock shows the true time. */
    public static final ClockSpec TRUE = new ClockSpec(0, 0, 0, 0);

    public ClockSpec {
        if (offsetMaxNanos < offsetMinNanos || !(driftMinPpm <= driftMaxPpm)) {
            throw new IllegalArgumentException(
                    "the lower end of a range of clock offsets or drifts must not be above its upper end");
        }
        requireDrift(driftMinPpm);
        requireDrift(driftMaxPpm);
    }

    /**
     * Checks a drift.
     *
     * @throws IllegalArgumentException if a clock cannot have this drift
     */
    public static void requireDrift(double ppm) {
        DriftLimits.require(ppm);
    }
}
