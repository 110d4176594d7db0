package dev.drydock.check;

import static dev.drydock.check.UniqueValues.INITIAL;
import static dev.drydock.check.UniqueValues.NEVER;
import static dev.drydock.check.UniqueValues.NONE;

/**
 * Guesses the order in which unique values were written. A write and the compare-and-sets that follow from it form a
 * chain, which nothing can interrupt. One chain can precede another if its last invocation is not after the other's first
 * end; the time between these two is its zone (Gibbons and Korach, "Testing shared memories", 1997). If the chains have
 * any valid order, that by the later end of their zones is one.
 *
 * <p>A failed compare-and-set demands that the next chain begins in time. A nearby chain is moved there if necessary,
 * which nearly always helps, but not always.
 */
final class Zones {
    /** How far to look for a chain to move. */
    private static final int NEARBY = 200;

    /** Limits the moves of the insertion sort, which suits chains that are almost in order. */
    private static final long MOVES_FOR_EACH = 500;

    private final UniqueValues values;

    // These describe chains, by their first value.
    private final long[] firstEnd;
    private final long[] lastInvocation;
    private final long[] gone;

    private final int[] order;
    private int size;

    private Zones(UniqueValues values) {
        this.values = values;
        firstEnd = new long[values.count()];
        lastInvocation = new long[values.count()];
        gone = new long[values.count()];
        order = new int[values.count()];
    }

    /** Returns the first value of each chain, in an order that may be wrong, and then {@link UniqueValues#NONE}. */
    static int[] guess(UniqueValues values) {
        Zones zones = new Zones(values);
        zones.sort();
        for (int at = 0; at < zones.size; at++) {
            boolean again = true;
            while (again) {
                again = !zones.isReplacedInTime(at, at + 1) && !zones.pullAfter(at) && zones.pushAfter(at);
            }
        }
        if (zones.size < zones.order.length) {
            zones.order[zones.size] = NONE;
        }
        return zones.order;
    }

    private void sort() {
        long moves = MOVES_FOR_EACH * order.length;
        for (int chain = INITIAL; chain < order.length; chain++) {
            if (chain == INITIAL || (values.isWritten(chain) && values.isNeeded(chain))) {
                describe(chain);
                int at = size++;
                for (; at > 1 && moves > 0 && precedes(chain, order[at - 1]); at--, moves--) {
                    order[at] = order[at - 1];
                }
                order[at] = chain;
            }
        }
    }

    private void describe(int chain) {
        firstEnd[chain] = NEVER;
        lastInvocation[chain] = Long.MIN_VALUE;
        for (int value = chain; value != NONE; value = values.next[value]) {
            firstEnd[chain] = Math.min(firstEnd[chain], values.due[value]);
            lastInvocation[chain] = Math.max(lastInvocation[chain], values.held[value]);
            gone[chain] = values.gone[value];
        }
    }

    private boolean precedes(int chain, int other) {
        long end = Math.max(firstEnd[chain], lastInvocation[chain]);
        long otherEnd = Math.max(firstEnd[other], lastInvocation[other]);
        return end < otherEnd || (end == otherEnd && firstEnd[chain] < firstEnd[other]);
    }

    /** Returns true if the chain at one position is gone in time if that at another follows it. */
    private boolean isReplacedInTime(int at, int by) {
        return gone[order[at]] == NEVER || (by < size && values.offered[order[by]] <= gone[order[at]]);
    }

    /** Moves a later chain that begins in time behind the one at a position; returns false if there is none. */
    private boolean pullAfter(int at) {
        long passed = NEVER;
        for (int from = at + 1; from < Math.min(size, at + NEARBY); from++) {
            int chain = order[from];
            if (isReplacedInTime(at, from) && lastInvocation[chain] <= passed) {
                System.arraycopy(order, at + 1, order, at + 2, from - at - 1);
                order[at + 1] = chain;
                return true;
            }
            passed = Math.min(passed, firstEnd[chain]);
        }
        return false;
    }

    /** Moves an earlier chain that may stay longer behind the one at a position; returns false if there is none. */
    private boolean pushAfter(int at) {
        long passed = lastInvocation[order[at]];
        for (int from = at - 1; from > Math.max(0, at - NEARBY); from--) {
            int chain = order[from];
            if (firstEnd[chain] >= passed && gone[chain] > gone[order[at]] && isReplacedInTime(from - 1, from + 1)) {
                System.arraycopy(order, from + 1, order, from, at - from);
                order[at] = chain;
                return true;
            }
            passed = Math.max(passed, lastInvocation[chain]);
        }
        return false;
    }
}
