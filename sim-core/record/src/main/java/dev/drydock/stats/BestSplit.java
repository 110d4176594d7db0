package dev.drydock.stats;

import java.util.Arrays;

/**
 * The point at which the two sides of a series differ most by energy distance: the mean distance between values of
 * different sides, minus the mean distances within the sides.
 *
 * <p>Each side is at most {@link #WINDOW} values long, which is enough to detect any relevant step. Sums of distances
 * are updated incrementally, so that a search takes time proportional to the length of the series times the window.
 *
 * @param from start of the left side
 * @param at start of the right side
 * @param until end of the right side, which may be before the end of the series
 */
record BestSplit(int from, int at, int until) {
    static final int WINDOW = 100;

    private static final int SHORTEST = Steps.SHORTEST;

    /**
     * Reciprocals of the number of pairs and of values for each length, precomputed because divisions would take most
     * of the time.
     */
    private static final double[] PER_PAIR = new double[WINDOW + 1];

    private static final double[] PER_VALUE = new double[2 * WINDOW + 1];

    static {
        Arrays.setAll(PER_PAIR, count -> 2.0 / count / (count - 1));
        Arrays.setAll(PER_VALUE, count -> 1.0 / count);
    }

    double[] left(double[] values) {
        return Arrays.copyOfRange(values, from, at);
    }

    double[] right(double[] values) {
        return Arrays.copyOfRange(values, at, until);
    }

    /** Returns the best split of the values between two indices; null if there are too few, or all are equal. */
    static BestSplit of(double[] values, int from, int until) {
        return until - from < 2 * SHORTEST ? null : new Search(values, from, until).best();
    }

    private static final class Search {
        private final double[] values;
        private final int from;
        private final int until;

        /** Sum of the distances of each value to all values from the current start up to it. */
        private final double[] toEarlier;

        /** Sum of all distances among the values from a start to each later end, for the latest starts. */
        private final double[][] among;

        private BestSplit best;
        private double most;

        private Search(double[] values, int from, int until) {
            this.values = values;
            this.from = from;
            this.until = until;
            this.toEarlier = new double[until - from];
            int reach = Math.min(until - from, 2 * WINDOW);
            this.among = new double[Math.min(until - from, WINDOW + 1)][reach + 1];
        }

        private BestSplit best() {
            for (int start = until - 1; start >= from; start--) {
                addStart(start);
                int at = start + WINDOW;
                if (start > from && at <= until - SHORTEST) {
                    tryEnds(start, at);
                }
            }
            for (int at = from + SHORTEST; at <= Math.min(from + WINDOW, until - SHORTEST); at++) {
                tryEnds(from, at);
            }
            return best;
        }

        private double[] amongFrom(int start) {
            return among[start % among.length];
        }

        private void addStart(int start) {
            double[] sums = amongFrom(start);
            double value = values[start];
            double sum = 0;
            int ends = Math.min(until - start, 2 * WINDOW);
            for (int i = 0; i < ends; i++) {
                int end = start + i;
                toEarlier[end - from] += Math.abs(values[end] - value);
                sum += toEarlier[end - from];
                sums[i + 1] = sum;
            }
        }

        private void tryEnds(int start, int at) {
            double[] all = amongFrom(start);
            double[] rights = amongFrom(at);
            int left = at - start;
            double withinLeft = all[left];
            double meanLeft = withinLeft * PER_PAIR[left];
            int longest = Math.min(until - at, WINDOW);
            for (int right = SHORTEST; right <= longest; right++) {
                double withinRight = rights[right];
                double between = all[left + right] - withinLeft - withinRight;
                double within = meanLeft + withinRight * PER_PAIR[right];
                double energy = (2 * between - left * right * within) * PER_VALUE[left + right];
                // Sums that are equal in theory may differ by rounding errors.
                if (energy > most + 1e-12) {
                    most = energy;
                    best = new BestSplit(start, at, at + right);
                }
            }
        }
    }
}
