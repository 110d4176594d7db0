package dev.drydock.stats;

import dev.drydock.stats.Steps.Step;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * Checks whether steps explain a series: each level is flat and well known, and each border is sharp. It does not depend on
 * how the steps were found, so a step that a search missed or misplaced fails it.
 */
public final class StepFit {
    /** Number of values on each side of the middle of a running median. More than half of them would be a level. */
    private static final int REACH = Steps.SHORTEST - 1;

    /** Running medians of pure noise rarely differ by this many of its usual moves. */
    private static final double NOISE = 2.5;

    /** Two halves of a level with n values can be compared to within this many usual moves, divided by the root of n. */
    private static final double HALVES = 4;

    /** A single value at the end of a level may begin another one if it is this many margins away. */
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
            if (!isFlat(level, least) || (i > 0 && !isSharp(previous, level, least))) {
                return false;
            }
            previous = level;
        }
        return true;
    }

    private static boolean isFlat(double[] level, double least) {
        if (level.length < 2) {
            return true;
        }
        double move = Steps.usualMove(level, 0, level.length);
        double tolerance = Math.max(least, NOISE * move);
        DoubleSummaryStatistics medians = IntStream.range(0, level.length)
                .mapToDouble(at -> around(level, at))
                .summaryStatistics();
        int last = level.length - 1;
        return HALVES * move / Math.sqrt(level.length) <= least
                && medians.getMax() - medians.getMin() <= tolerance
                && !strays(level[0], level[1], around(level, 0), least, tolerance)
                && !strays(level[last], level[last - 1], around(level, last), least, tolerance);
    }

    /** Returns true if the value at an end is far from its level, or clearly off it together with its neighbour. */
    private static boolean strays(double end, double next, double level, double least, double tolerance) {
        return Math.abs(end - level) > Math.max(FAR * least, tolerance)
                || Math.max(Math.min(end, next) - level, level - Math.max(end, next)) > tolerance;
    }

    /** Returns true if the levels differ by the margin, and no value near their border is at the other one. */
    private static boolean isSharp(double[] before, double[] after, double least) {
        int first = Math.max(0, before.length - Steps.SHORTEST);
        int until = Math.min(after.length, Steps.SHORTEST);
        double from = around(before, first);
        double size = around(after, until - 1) - from;
        DoubleUnaryOperator share = log -> (log - from) / size;
        return Math.abs(size) >= least
                && share.applyAsDouble(before[before.length - 1]) <= BLUR
                && share.applyAsDouble(after[0]) >= 1 - BLUR
                && Arrays.stream(before, first, before.length).map(share).noneMatch(each -> Math.abs(each - 1) < 0.5)
                && Arrays.stream(after, 0, until).map(share).noneMatch(each -> Math.abs(each) < 0.5);
    }

    private static double around(double[] level, int at) {
        return Steps.median(level, Math.max(0, at - REACH), Math.min(level.length, at + REACH + 1));
    }
}
