package dev.drydock.regression.history;

import java.util.Comparator;

/**
 * Two builds, by their names in the history. Results that repeat each other have the same comparison.
 *
 * @param place the first round that measured the newer build
 * @param round the number of results before its first
 */
record Comparison(String oldBuild, String newBuild, int place, int round) {

    /** The order of the points on a curve. */
    static final Comparator<Comparison> ORDER =
            Comparator.comparingInt(Comparison::place).thenComparingInt(Comparison::round);
}
