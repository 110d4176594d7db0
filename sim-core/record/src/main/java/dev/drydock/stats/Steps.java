package dev.drydock.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.inference.TTest;
import org.apache.commons.math3.util.FastMath;

/**
 * Finds permanent changes in the level of a series. It compares ranks and medians of logarithms, so that a single outlier
 * is not a step.
 *
 * <p>The values are read in order. As soon as the current level splits into two that differ significantly, a new level
 * begins. Later values can move that border, or show that the step is negligible, but a later step cannot undo it. A
 * search of the whole series would take the later step for noise that explains the earlier one.
 */
public final class Steps {
    /** Minimum number of values at a level. */
    public static final int SHORTEST = 5;

    /** The significance level is this divided by the number of values so far, because each is a chance of a false step. */
    private static final double CHANCE = 0.01;

    /** Number of values with which the end of a level is compared. */
    private static final int NEAR = 23;

    private Steps() {}

    /**
     * A change of level.
     *
     * @param at index of the first value of the new level
     * @param before median of the old level
     * @param after median of the new level
     */
    public record Step(int at, double before, double after) {
        /** Returns the change relative to the old level: 0.1 is an increase of 10 percent. */
        public double change() {
            return after / before - 1;
        }
    }

    /**
     * Finds the steps of a series, in order.
     *
     * @param values all above 0, in order of time
     * @param margin smaller steps are ignored, 0.03 being 3 percent; a step that was found stays down to half of it
     * @throws IllegalArgumentException if a value is not a finite number above 0
     */
    public static List<Step> of(double[] values, double margin) {
        double[] logs = new double[values.length];
        for (int i = 0; i < values.length; i++) {
            logs[i] = FastMath.log(values[i]);
            if (!Double.isFinite(logs[i])) {
                throw new IllegalArgumentException("each value must be a finite number above 0, not " + values[i]);
            }
        }
        double least = FastMath.log1p(margin);
        List<Integer> borders = new ArrayList<>(List.of(0));
        List<Double> directions = new ArrayList<>();
        RankWindow window = new RankWindow(logs);
        for (int until = 1; until <= logs.length; until++) {
            window.extend();
            OptionalInt at = window.bestSplit(least);
            if (at.isPresent() && isStep(logs, window.from(), at.getAsInt(), until, least)) {
                borders.add(at.getAsInt());
                directions.add(
                        Math.signum(median(logs, at.getAsInt(), until) - median(logs, window.from(), at.getAsInt())));
                window.startAt(at.getAsInt());
            }
        }
        borders.add(logs.length);
        for (int i = 1; i < borders.size() - 1; ) {
            if (settle(logs, borders, i, directions.get(i - 1), least / 2)) {
                i++;
            } else {
                borders.remove(i);
                directions.remove(i - 1);
                i = Math.max(1, i - 1);
            }
        }
        return between(values, borders);
    }

    /**
     * Returns the steps between the levels of a series.
     *
     * @param borders the first index of each level, and the length of the series
     */
    public static List<Step> between(double[] values, List<Integer> borders) {
        return IntStream.range(1, borders.size() - 1)
                .mapToObj(i -> new Step(
                        borders.get(i),
                        median(values, borders.get(i - 1), borders.get(i)),
                        median(values, borders.get(i), borders.get(i + 1))))
                .toList();
    }

    private static boolean isStep(double[] logs, int from, int at, int until, double least) {
        return Math.abs(median(logs, at, until) - median(logs, from, at)) >= least
                && chance(Arrays.copyOfRange(logs, from, at), Arrays.copyOfRange(logs, at, until)) <= CHANCE / until;
    }

    /** Moves a border to where the values are nearest to their levels. Returns false if those differ too little in the direction in which the step was found: there is no evidence for the opposite one. */
    private static boolean settle(double[] logs, List<Integer> borders, int border, double direction, double least) {
        int from = borders.get(border - 1);
        int until = borders.get(border + 1);
        double before = median(logs, from, borders.get(border));
        double after = median(logs, borders.get(border), until);
        double distance = 0;
        double shortest = Double.POSITIVE_INFINITY;
        for (int at = from + 1; at < until; at++) {
            distance += Math.abs(logs[at - 1] - before) - Math.abs(logs[at - 1] - after);
            if (distance < shortest) {
                shortest = distance;
                borders.set(border, at);
            }
        }
        return direction * (after - before) >= least;
    }

    private static double median(double[] values, int from, int until) {
        return new Median().evaluate(values, from, until - from);
    }

    /** Returns true if there may be further steps: the newest level is short and uneven, or an end of any level stands out. */
    public static boolean mayHide(double[] values, List<Step> steps, double margin) {
        double[] level = values;
        for (int i = 0; i <= steps.size(); i++) {
            int until = i < steps.size() ? steps.get(i).at() : values.length;
            level = Arrays.copyOfRange(values, i == 0 ? 0 : steps.get(i - 1).at(), until);
            int rest = level.length - SHORTEST + 1;
            int near = Math.min(rest, NEAR);
            if (rest >= SHORTEST
                    && (standsOut(level[0], level[1], level, SHORTEST - 1, near, margin)
                            || standsOut(values[until - 1], values[until - 2], level, rest - near, near, margin))) {
                return true;
            }
        }
        return level.length <= 3 * SHORTEST && StatUtils.max(level) > (1 + 3 * margin) * StatUtils.min(level);
    }

    /** Returns true if the value at an end is far beyond a part of its level, or beyond it together with its neighbour. */
    private static boolean standsOut(double end, double next, double[] level, int from, int length, double margin) {
        double low = StatUtils.min(level, from, length);
        double high = StatUtils.max(level, from, length);
        return Math.max(end / high, low / end) > 1 + 3 * margin
                || Math.max(Math.min(end, next) / high, low / Math.max(end, next)) > 1 + margin;
    }

    /** Returns the probability of such a difference by chance. Few values need a t-test, which sees how far apart they are. */
    private static double chance(double[] left, double[] right) {
        double byRanks = RankSum.pValue(left, right);
        boolean apart = StatUtils.min(left) > StatUtils.max(right) || StatUtils.max(left) < StatUtils.min(right);
        return apart ? Math.min(byRanks, new TTest().homoscedasticTTest(left, right)) : byRanks;
    }
}
