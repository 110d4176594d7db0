package dev.drydock.scenario.search;

import dev.drydock.record.SearchRecord.Side;
import java.util.List;

/**
 * What the trials of a point show.
 *
 * @param reason empty if the numbers say it
 * @param excess how far the mean is on the wrong side of the bound, relative to the bound: negative on the right side,
 *     infinite if only the side is known, and NaN if nothing is
 * @param noise half the width of its confidence interval
 * @param broken names of all that is shown to be broken; empty if unknown
 */
record Look(Side side, String reason, double excess, double noise, List<String> broken) {
    Look(Side side, String reason, double excess, double noise) {
        this(side, reason, excess, noise, List.of());
    }

    /** Returns a result without a number. */
    static Look of(Side side, String reason) {
        double excess = switch (side) {
            case MEETS -> Double.NEGATIVE_INFINITY;
            case BREAKS -> Double.POSITIVE_INFINITY;
            case UNDECIDED, NOT_CHECKED -> Double.NaN;
        };
        return new Look(side, reason, excess, 0);
    }

    boolean isDecided() {
        return side == Side.MEETS || side == Side.BREAKS;
    }

    /** Returns this result with the names of what is broken. */
    Look breaking(List<String> names) {
        return new Look(side, reason, excess, noise, names);
    }

    /** Returns true if both are broken, but have nothing broken in common, so that a value between them may meet all. */
    boolean breaksOtherThan(Look other) {
        return !broken.isEmpty() && !other.broken.isEmpty() && broken.stream().noneMatch(other.broken::contains);
    }

    /** Returns true if it is further from the bound than another, and not by chance. */
    boolean isFurtherThan(Look other) {
        return Math.abs(excess) - noise > Math.abs(other.excess) + other.noise;
    }
}
