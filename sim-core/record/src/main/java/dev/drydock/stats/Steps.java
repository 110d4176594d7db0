package dev.drydock.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.inference.TTest;
import org.apache.commons.math3.util.FastMath;

/**
 * Finds permanent changes in the level of a series: E-divisive (Matteson and James, "A Nonparametric Approach for
 * Multiple Change Point Analysis of Multivariate Data", Journal of the American Statistical Association 109, 2014) with
 * a rank test instead of permutations, on logarithms, so that a single outlier is not a step.
 *
 * <p>A segment is split where its two sides differ most, and both parts are searched again. Then the weakest step is
 * removed until all remaining steps are significant and large enough to matter. The search takes time proportional to
 * the length of the series, because each split is judged by at most {@link BestSplit#WINDOW} values on either side.
 */
public final class Steps {
    /** Minimum number of values at a level. */
    public static final int SHORTEST = 5;

    /**
     * Length up to which the significance level applies unchanged. In a longer series chance has more opportunities to
     * look like a step, so the level is reduced in proportion.
     */
    private static final int USUAL_LENGTH = 150;

    private static final double SPLIT = 0.01;
    private static final double STEP = 0.001;

    /** With fewer values on both sides together, the rank test cannot reach {@link #STEP} for the shortest level. */
    private static final int ENOUGH_FOR_RANKS = 23;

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
     * @param margin smaller steps are ignored; 0.03 is 3 percent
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
        double rarer = Math.min(1, (double) USUAL_LENGTH / Math.max(1, logs.length));
        List<Integer> splits = new ArrayList<>();
        split(logs, 0, logs.length, SPLIT * rarer, splits);
        return new Levels(logs, splits).strongerThan(STEP * rarer, FastMath.log1p(margin));
    }

    /** Returns true if there may be further steps: the newest level is short and uneven, or an end of any level stands out. */
    public static boolean mayHide(double[] values, List<Step> steps, double margin) {
        double[] level = values;
        for (int i = 0; i <= steps.size(); i++) {
            int until = i < steps.size() ? steps.get(i).at() : values.length;
            level = Arrays.copyOfRange(values, i == 0 ? 0 : steps.get(i - 1).at(), until);
            int rest = level.length - SHORTEST + 1;
            int near = Math.min(rest, ENOUGH_FOR_RANKS);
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
        return apart && left.length + right.length < ENOUGH_FOR_RANKS
                ? Math.min(byRanks, new TTest().homoscedasticTTest(left, right))
                : byRanks;
    }

    /** Adds the splits between two indices, in order. */
    private static void split(double[] logs, int from, int until, double chance, List<Integer> splits) {
        BestSplit best = BestSplit.of(logs, from, until);
        if (best == null || chance(best.left(logs), best.right(logs)) > chance) {
            return;
        }
        split(logs, from, best.at(), chance, splits);
        splits.add(best.at());
        split(logs, best.at(), until, chance, splits);
    }

    /** Adjacent levels. Those that differ least are merged. */
    private static final class Levels {
        private final double[] logs;
        private final List<Border> borders = new ArrayList<>();

        private Levels(double[] logs, List<Integer> splits) {
            this.logs = logs;
            int from = 0;
            for (int i = 0; i < splits.size(); i++) {
                int until = i + 1 < splits.size() ? splits.get(i + 1) : logs.length;
                borders.add(border(from, splits.get(i), until));
                from = splits.get(i);
            }
        }

        /**
         * The border between two adjacent levels: its position, their medians, and the probability of such a difference
         * by chance.
         */
        private record Border(int from, int at, int until, double before, double after, double chance) {}

        private Border border(int from, int at, int until) {
            double[] left = Arrays.copyOfRange(logs, from, at);
            double[] right = Arrays.copyOfRange(logs, at, until);
            Median median = new Median();
            return new Border(from, at, until, median.evaluate(left), median.evaluate(right), chance(left, right));
        }

        private List<Step> strongerThan(double chance, double least) {
            while (!borders.isEmpty()) {
                int weakest = weakest(chance);
                Border border = borders.get(weakest);
                if (border.chance() <= chance && Math.abs(border.after() - border.before()) >= least) {
                    break;
                }
                remove(weakest);
            }
            return borders.stream()
                    .map(border -> new Step(border.at(), FastMath.exp(border.before()), FastMath.exp(border.after())))
                    .toList();
        }

        /** Returns the border most likely to be chance or, if all are significant, the one with the smallest step. */
        private int weakest(double chance) {
            int weakest = 0;
            for (int i = 1; i < borders.size(); i++) {
                if (isWeaker(borders.get(i), borders.get(weakest), chance)) {
                    weakest = i;
                }
            }
            return weakest;
        }

        private static boolean isWeaker(Border one, Border other, double chance) {
            if (Math.max(one.chance(), other.chance()) > chance) {
                return one.chance() > other.chance();
            }
            return Math.abs(one.after() - one.before()) < Math.abs(other.after() - other.before());
        }

        private void remove(int index) {
            Border removed = borders.remove(index);
            if (index > 0) {
                Border left = borders.get(index - 1);
                borders.set(index - 1, border(left.from(), left.at(), removed.until()));
            }
            if (index < borders.size()) {
                Border right = borders.get(index);
                borders.set(index, border(removed.from(), right.at(), right.until()));
            }
        }
    }
}
