package dev.drydock.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.DoublePredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.HypergeometricDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.inference.TTest;
import org.apache.commons.math3.util.FastMath;

/**
 * Finds permanent changes in the level of a series. It compares ranks and medians of logarithms, so that a single outlier
 * is not a step.
 *
 * <p>The values are read in order. As soon as the current level splits into two that differ significantly, a new level
 * begins. Later values can move that border, or withdraw the last step by returning to the old level, but cannot undo it otherwise. A
 * search of the whole series would take the later step for noise that explains the earlier one.
 */
public final class Steps {
    /** Minimum number of values at a level. */
    public static final int SHORTEST = 5;

    /** The significance level is this divided by the number of values so far, because each is a chance of a false step. */
    private static final double CHANCE = 0.01;

    /** A series is quiet if its step is this many times its usual move from one value to the next. */
    public static final int QUIET = 6;

    /** Pays for a middle and a direction that the values themselves have chosen. */
    private static final int CHOSEN_MIDDLE = 10;

    /** The share of a step that the sharpest change must show by itself. Beside an excursion, an unchanged value can rank as high. */
    private static final double LEAST_SHARE = 0.25;

    /** Number of values on each side that give a moved step its size. One may be an outlier. */
    private static final int BESIDE = 3;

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
        List<Step> found = new ArrayList<>();
        RankWindow window = new RankWindow(logs);
        for (int until = 1; until <= logs.length; until++) {
            window.extend();
            OptionalInt at = window.bestSplit(least);
            if (at.isPresent() && isStep(logs, window.from(), at.getAsInt(), until, least)) {
                Step next = between(values, window.from(), at.getAsInt(), until);
                // A step in the same direction replaces one that was placed too early.
                boolean alike = !found.isEmpty() && found.getLast().change() * next.change() > 0;
                withdrawLast(values, found, alike ? next.at() : until - 1, margin);
                found.add(next);
                window.startAt(at.getAsInt());
            }
        }
        withdrawLast(values, found, logs.length, margin);
        for (int i = 0; i < found.size(); i++) {
            int from = i == 0 ? 0 : found.get(i - 1).at();
            int until = i + 1 < found.size() ? found.get(i + 1).at() : logs.length;
            Step settled =
                    between(values, from, nearest(logs, from, found.get(i).at(), until), until);
            Step step = confirms(settled, found.get(i), margin) ? settled : found.get(i);
            found.set(i, atItsMove(values, logs, from, step, until));
        }
        return found;
    }

    /**
     * Moves a step from a value that hardly changed to a nearby one that clearly did. A short level is padded with values of its
     * neighbour to reach {@link #SHORTEST}.
     */
    private static Step atItsMove(double[] values, double[] logs, int from, Step step, int until) {
        double size = FastMath.log1p(step.change());
        IntToDoubleFunction share = at -> (logs[at] - logs[at - 1]) / size;
        int best = IntStream.range(Math.max(from + 1, step.at - SHORTEST), Math.min(until, step.at + SHORTEST))
                .reduce(step.at, (one, other) -> share.applyAsDouble(other) > share.applyAsDouble(one) ? other : one);
        double move = share.applyAsDouble(best) * Math.abs(size);
        boolean misplaced = share.applyAsDouble(step.at) < LEAST_SHARE * Math.min(1, share.applyAsDouble(best))
                && move > QUIET * usualMove(logs, from, until);
        if (!misplaced) {
            return step;
        }
        Step near = between(values, Math.max(from, best - BESIDE), best, Math.min(until, best + BESIDE));
        return near.change() / step.change() > LEAST_SHARE ? near : new Step(best, values[best - 1], values[best]);
    }

    /** Returns the step at an index, from the values between two others. */
    public static Step between(double[] values, int from, int at, int until) {
        return new Step(at, median(values, from, at), median(values, at, until));
    }

    private static boolean isStep(double[] logs, int from, int at, int until, double least) {
        return Math.abs(median(logs, at, until) - median(logs, from, at)) >= least
                && chance(Arrays.copyOfRange(logs, from, at), Arrays.copyOfRange(logs, at, until)) <= CHANCE / until;
    }

    /** Removes the last step if the values up to an index do not confirm it. */
    private static void withdrawLast(double[] values, List<Step> found, int until, double margin) {
        if (!found.isEmpty()) {
            Step last = found.getLast();
            if (!confirms(new Step(last.at, last.before, median(values, last.at, until)), last, margin)) {
                found.removeLast();
            }
        }
    }

    private static boolean confirms(Step now, Step found, double margin) {
        return Math.signum(found.change()) * FastMath.log1p(now.change()) >= FastMath.log1p(margin) / 2;
    }

    /** Returns the border at which the values are nearest to the levels on each side of a given one. */
    private static int nearest(double[] logs, int from, int border, int until) {
        Step levels = between(logs, from, border, until);
        double distance = 0;
        double shortest = Double.POSITIVE_INFINITY;
        int nearest = border;
        for (int at = from + 1; at < until; at++) {
            distance += Math.abs(logs[at - 1] - levels.before) - Math.abs(logs[at - 1] - levels.after);
            if (distance < shortest) {
                shortest = distance;
                nearest = at;
            }
        }
        return sharpest(logs, from, nearest, until, levels);
    }

    /**
     * Returns the place of the sharpest change in place of a border, if noise is small enough to tell. All borders within a third level
     * are about equally near to the two around it, although nothing changes there.
     */
    private static int sharpest(double[] logs, int from, int border, int until, Step levels) {
        if (border - from < SHORTEST
                || until - border < SHORTEST
                || QUIET * usualMove(logs, from, until) >= Math.abs(levels.after - levels.before)) {
            return border;
        }
        int sharpest = border;
        for (int at = from + SHORTEST; at + SHORTEST <= until; at++) {
            boolean moves = share(logs[at], levels) - share(logs[at - 1], levels) > LEAST_SHARE;
            sharpest = moves && rise(logs, at, levels) > rise(logs, sharpest, levels) ? at : sharpest;
        }
        return sharpest;
    }

    /** Returns how much of a step the values right beside a place show. An outlier counts no more than the whole step. */
    private static double rise(double[] logs, int at, Step levels) {
        double sum = 0;
        for (int i = at - SHORTEST; i < at + SHORTEST; i++) {
            sum += (i < at ? -1 : 1) * share(logs[i], levels);
        }
        return sum;
    }

    private static double share(double log, Step levels) {
        return Math.clamp((log - levels.before) / (levels.after - levels.before), 0, 1);
    }

    /** Returns the median distance between neighbours. */
    public static double usualMove(double[] logs, int from, int until) {
        return new Median()
                .evaluate(IntStream.range(from + 1, until)
                        .mapToDouble(i -> Math.abs(logs[i] - logs[i - 1]))
                        .toArray());
    }

    static double median(double[] values, int from, int until) {
        return new Median().evaluate(values, from, until - from);
    }

    /** Returns the probability of such a difference by chance. Few values need a t-test, which sees how far apart they are. */
    private static double chance(double[] left, double[] right) {
        double robust = Math.min(RankSum.pValue(left, right), bySides(left, right));
        boolean apart = StatUtils.min(left) > StatUtils.max(right) || StatUtils.max(left) < StatUtils.min(right);
        return apart ? Math.min(robust, new TTest().homoscedasticTTest(left, right)) : robust;
    }

    /**
     * Returns Fisher's probability that the values keep so well to their sides of the middle between both levels. A short excursion
     * beyond the other level outranks all of it, but counts here only by its length.
     */
    private static double bySides(double[] left, double[] right) {
        double from = median(left, 0, left.length);
        double to = median(right, 0, right.length);
        DoublePredicate beyond = value -> (value - (from + to) / 2) * (to - from) > 0;
        int early = (int) Arrays.stream(left).filter(beyond).count();
        int late = (int) Arrays.stream(right).filter(beyond).count();
        return CHOSEN_MIDDLE
                * new HypergeometricDistribution(null, left.length + right.length, early + late, right.length)
                        .upperCumulativeProbability(late);
    }
}
