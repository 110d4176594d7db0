package dev.drydock.sim.node;

import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/**
 * A lower bound on the time that finished work must have taken. For a sum of independent times that are not negative, the chance
 * of falling {@code d} below its mean is at most {@code exp(-d² / 2s)}, where {@code s} is the sum of their mean squares.
 */
public final class LeastTime {
    /** Leaves a chance below 1 in 10^10. */
    private static final double DEVIATIONS = 7;

    private LeastTime() {}

    /** Returns the bound in nanoseconds for draws that are each multiplied by an amount, given the sums of these and of their squares. */
    public static double of(Optional<Distribution> time, double amounts, double squares) {
        double mean = time.map(Distribution::mean).orElse(0.0);
        double variance = time.map(Distribution::variance).orElse(0.0);
        double least =
                amounts * mean - (variance == 0 ? 0 : DEVIATIONS * Math.sqrt(squares * (variance + mean * mean)));
        return least > 0 ? least : 0;
    }
}
