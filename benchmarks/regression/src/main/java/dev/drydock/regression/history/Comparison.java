package dev.drydock.regression.history;

import dev.drydock.regression.BuildNames;
import java.util.Comparator;

/**
 * Two builds, by their names in the history. Results that repeat each other have the same comparison.
 *
 * @param place of the newer build among the {@link Places}
 * @param round the number of results before its first
 */
record Comparison(String oldBuild, String newBuild, int place, int round) {

    /** The order of the points on a curve. */
    static final Comparator<Comparison> ORDER =
            Comparator.comparingInt(Comparison::place).thenComparingInt(Comparison::round);

    /** Returns true if both builds have the same code, under whichever names. */
    boolean isWithItself() {
        return BuildNames.haveSameCode(oldBuild, newBuild);
    }
}
