package dev.drydock.sim.node;

import java.util.Arrays;

/** Remembers the last delay of each order of magnitude, to find about the longest within any time. */
final class Delays {
    private static final long[] NONE = {};

    /** A delay and its end for each number of binary digits, up to about the longest so far. */
    private long[] pairs = NONE;

    /** Adds a delay that ends at this time, which may be in the future. */
    void add(long delay, long end) {
        if (delay <= 0) {
            return;
        }
        int at = 2 * (Long.SIZE - 1 - Long.numberOfLeadingZeros(delay));
        if (at >= pairs.length) {
            pairs = Arrays.copyOf(pairs, at + 12);
        }
        if (end >= pairs[at + 1]) {
            pairs[at] = delay;
            pairs[at + 1] = end;
        }
    }

    /** Returns more than half of the longest delay that had not ended before this time; 0 if there is none. */
    long longestSince(long time) {
        for (int at = pairs.length - 2; at >= 0; at -= 2) {
            if (pairs[at] > 0 && pairs[at + 1] >= time) {
                return pairs[at];
            }
        }
        return 0;
    }
}
