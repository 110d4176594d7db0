package dev.drydock.sim.fault;

/** How far a clock can drift, in parts per million: from a tenth of the right speed to ten times that speed. */
public final class DriftLimits {
    static final double LEAST_PPM = -900_000;
    static final double MOST_PPM = 9_000_000;

    private DriftLimits() {}

    /** Throws an {@link IllegalArgumentException} unless a clock can have this drift. */
    public static void require(double ppm) {
        if (!(ppm >= LEAST_PPM && ppm <= MOST_PPM)) {
            throw new IllegalArgumentException(
                    "the drift of a clock must be between -900000ppm and 9000000ppm, not " + ppm + "ppm");
        }
    }
}
