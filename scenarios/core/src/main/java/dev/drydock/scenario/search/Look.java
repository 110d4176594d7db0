package dev.drydock.scenario.search;

import dev.drydock.record.SearchRecord.Side;

/**
 * What the trials of a point show.
 *
 * @param reason empty if the numbers say it
 * @param excess how far the mean is on the wrong side of the bound, relative to the bound: negative on the right side,
 *     infinite if only the side is known, and NaN if nothing is
 * @param noise half the width of its confidence interval
 */
record Look(Side side, String reason, double excess, double noise) {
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

    /** Returns true if it is further from the bound than another, and not by chance. */
    boolean isFurtherThan(Look other) {
        return Math.abs(excess) - noise > Math.abs(other.excess) + other.noise;
    }
}
