package dev.drydock.stats;

import dev.drydock.stats.Steps.Step;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.FastMath;

/**
 * Checks whether steps explain a series: each level is flat, and each border is sharp. It does not depend on
 * how the steps were found, so a step that a search missed or misplaced fails it.
 */
public final class StepFit {
    /** Number of values on each side of the middle of a running median. More than half of them would be a level. */
    private static final int REACH = Steps.SHORTEST - 1;

    /** Running medians of pure noise rarely differ by this many of its usual moves. */
    private static final double NOISE = 2.5;

    /** A level that is too short to show its noise must differ from its neighbours by this many margins. */
    private static final int FAR = 3;

    /** The two values at a border may show this share of the way to the other level. */
    private static final double BLUR = 0.35;

    private StepFit() {}

    /** Returns true if the values show these steps, in these places, and no other above the margin. */
    public static boolean explains(List<Step> steps, double[] values, double margin) {
        double[] logs = Arrays.stream(values).map(FastMath::log).toArray();
        double least = FastMath.log1p(margin);
        double[] previous = {};
        for (int i = 0; i <= steps.size(); i++) {
            double[] level = Arrays.copyOfRange(
                    logs,
                    i == 0 ? 0 : steps.get(i - 1).at(),
                    i < steps.size() ? steps.get(i).at() : logs.length);
            if (!isFlat(level, least) || (i > 0 && !isSharp(previous, level, steps.get(i - 1), least))) {
                return false;
            }
            previous = level;
        }
        return true;
    }

    /** A value at either end may be the only sign of another level, so it is never taken for an outlier. */
    private static boolean isFlat(double[] level, double least) {
        int last = level.length - 1;
        if (last < 1) {
            return true;
        }
        double tolerance = Math.max(least, NOISE * Steps.usualMove(level, 0, level.length));
        double[] medians = IntStream.rangeClosed(0, last)
                .mapToDouble(at -> around(level, at))
                .toArray();
        double[] tamed = IntStream.rangeClosed(0, last)
                .mapToDouble(at -> Math.clamp(level[at], medians[at] - tolerance, medians[at] + tolerance))
                .toArray();
        return tamed[0] == level[0]
                && tamed[last] == level[last]
                && StatUtils.max(medians) - StatUtils.min(medians) <= tolerance
                && widestSplit(tamed) <= least;
    }

    /** Returns the largest difference between the means before and after any place. */
    private static double widestSplit(double[] level) {
        int side = Math.min(Steps.SHORTEST, level.length / 2);
        double all = StatUtils.sum(level);
        double before = StatUtils.sum(level, 0, side);
        double widest = 0;
        for (int at = side; at <= level.length - side; at++) {
            widest = Math.max(widest, Math.abs((all - before) / (level.length - at) - before / at));
            before += level[at];
        }
        return widest;
    }

    /** Returns true if the levels differ as listed and by the margin, and no value near their border is at the other one. */
    private static boolean isSharp(double[] before, double[] after, Step step, double least) {
        int first = Math.max(0, before.length - Steps.SHORTEST);
        int until = Math.min(after.length, Steps.SHORTEST);
        double from = around(before, first);
        double size = around(after, until - 1) - from;
        DoubleUnaryOperator share = log -> (log - from) / size;
        return Math.abs(size) >= (Math.min(before.length, after.length) < Steps.SHORTEST ? FAR : 1) * least
                && Math.abs(FastMath.log1p(step.change()) - size) <= least
                && share.applyAsDouble(before[before.length - 1]) <= BLUR
                && share.applyAsDouble(after[0]) >= 1 - BLUR
                && Arrays.stream(before, first, before.length).map(share).noneMatch(each -> Math.abs(each - 1) < 0.5)
                && Arrays.stream(after, 0, until).map(share).noneMatch(each -> Math.abs(each) < 0.5);
    }

    private static double around(double[] level, int at) {
        return Steps.median(level, Math.max(0, at - REACH), Math.min(level.length, at + REACH + 1));
    }
}
