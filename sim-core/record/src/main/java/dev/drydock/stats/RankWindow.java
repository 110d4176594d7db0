package dev.drydock.stats;

import java.util.OptionalInt;

/** The latest values of a level, with their ranks. Each operation takes time proportional to its length. */
final class RankWindow {
    /** Enough values to detect any relevant step. */
    private static final int LONGEST = 200;

    /** Outliers move a mean, so the means of two sides need to show only this share of a step. */
    private static final double SHOWN_BY_MEANS = 0.8;

    private final double[] values;

    /** For each value in the window, the number of lower ones minus the number of higher ones. */
    private final int[] ranks;

    private int from;
    private int until;

    /** Creates an empty window at the start of a series. */
    RankWindow(double[] values) {
        this.values = values;
        this.ranks = new int[values.length];
    }

    int from() {
        return from;
    }

    /** Adds the next value of the series. */
    void extend() {
        for (int i = from; i < until; i++) {
            int sign = Double.compare(values[until], values[i]);
            ranks[until] += sign;
            ranks[i] -= sign;
        }
        until++;
        startAt(until - LONGEST);
    }

    /** Drops the values before an index. */
    void startAt(int start) {
        for (; from < start; from++) {
            for (int i = from + 1; i < until; i++) {
                ranks[i] -= Double.compare(values[i], values[from]);
            }
        }
    }

    /**
     * Returns the index at which the {@link RankSum} of the two sides is least likely, if that leaves enough values on
     * each side.
     *
     * @param least splits with a much smaller difference are not considered
     */
    OptionalInt bestSplit(double least) {
        double rightSum = 0;
        for (int i = from; i < until; i++) {
            rightSum += values[i];
        }
        double leftSum = 0;
        double rankSum = 0;
        double most = 0;
        int best = until;
        for (int at = from + 1; at < until; at++) {
            leftSum += values[at - 1];
            rightSum -= values[at - 1];
            rankSum += ranks[at - 1];
            double left = at - from;
            double right = until - at;
            double score = rankSum * rankSum / (left * right);
            if (left >= Steps.SHORTEST
                    && score > most
                    && Math.abs(rightSum / right - leftSum / left) >= SHOWN_BY_MEANS * least) {
                most = score;
                best = at;
            }
        }
        return until - best < Steps.SHORTEST ? OptionalInt.empty() : OptionalInt.of(best);
    }
}
