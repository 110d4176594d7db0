package dev.drydock.regression.history;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.stats.Samples;
import dev.drydock.stats.StepFit;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Finds steps in exact counts: every change is one. Only allocated bytes vary slightly, and more so in whole scenarios,
 * whose processes allocate at one of two levels.
 */
final class CountSteps {
    /** A lasting change of this share is searched for however noisy a count is. */
    private static final double ALWAYS_RELEVANT = 0.04;

    /** A count that rises and falls back in more than one out of this many measurements is not exact. */
    private static final int OFTEN = 8;

    private static final int FEWEST_FALLS = 3;

    /** Levels are products, which can have rounding errors. */
    private static final double ROUNDING = 1e-12;

    /** A change that is this many times the usual fall of such a count is a step at once. */
    private static final int JUMP = 4;

    private CountSteps() {}

    /** @param complete false if noise may hide further steps */
    record Found(List<Step> steps, boolean complete) {}

    static boolean isStep(double before, double after, double tolerance) {
        double apart = Math.abs(after - before);
        return tolerance == 0
                ? apart > ROUNDING * Math.abs(before)
                : apart >= AllocatedBytes.LEAST && apart > tolerance * Math.min(before, after);
    }

    /** Tells whether the measurements behind two values rule out a step between them. */
    interface Alike {
        /** Takes the indices of both values, and that of the latest step. */
        boolean test(int earlier, int later, int since);
    }

    /**
     * @param tolerance the relative change of each value that may be chance
     * @param baseline the index of the value from which each was scaled
     */
    static Found of(double[] values, IntToDoubleFunction tolerance, IntUnaryOperator baseline, Alike alike) {
        List<Step> steps = new ArrayList<>();
        int level = 0;
        for (int i = 1; i < values.length; i++) {
            double chance = tolerance.applyAsDouble(i);
            int since = steps.isEmpty() ? 0 : steps.getLast().at();
            // What an earlier result tolerated is not this build's change.
            if (chance < tolerance.applyAsDouble(i - 1) && baseline.applyAsInt(i) >= since) {
                level = baseline.applyAsInt(i);
            } else {
                chance = Math.max(chance, tolerance.applyAsDouble(level));
            }
            if (isStep(values[level], values[i], chance) && !alike.test(level, i, since)) {
                steps.add(new Step(i, values[level], values[i]));
                level = i;
            } else if (isStep(values[i - 1], values[i], Math.max(chance, tolerance.applyAsDouble(i - 1)))
                    && !alike.test(i - 1, i, since)) {
                // The previous value was tolerated, but on the other side of the level.
                steps.add(new Step(i, values[i - 1], values[i]));
                level = i;
            } else if (tolerance.applyAsDouble(i) < tolerance.applyAsDouble(level)) {
                level = i;
            }
        }
        // Only falls are evidence of noise, so that a further regression cannot hide the earlier ones.
        List<Step> falls = IntStream.range(1, steps.size())
                .filter(i -> fallsBack(steps.get(i - 1), steps.get(i)))
                .mapToObj(steps::get)
                .toList();
        return falls.size() < FEWEST_FALLS || OFTEN * falls.size() <= values.length
                ? new Found(steps, true)
                : inNoise(
                        values,
                        falls,
                        IntStream.range(0, values.length)
                                .mapToDouble(tolerance)
                                .min()
                                .orElseThrow());
    }

    /** Returns true if a step undoes most of a rise. */
    private static boolean fallsBack(Step rise, Step next) {
        return rise.after() > rise.before()
                && next.after() < (rise.before() + rise.after()) / 2
                && next.after() < next.before();
    }

    private static Found inNoise(double[] values, List<Step> falls, double tolerance) {
        List<Step> steps = KeptSteps.of(values, at -> values[at - 1] * (1 + tolerance), some -> {
            List<Step> known =
                    falls.stream().filter(fall -> fall.at() < some.length).toList();
            return search(some, known.size() < FEWEST_FALLS ? falls : known);
        });
        // The check is as strict as an exact count, so it also sees what is too small for the search.
        return new Found(
                steps, StatUtils.min(values) > 0 && StepFit.explains(steps, values, Math.max(tolerance, ROUNDING)));
    }

    private static List<Step> search(double[] values, List<Step> falls) {
        double size = JUMP * median(falls, fall -> fall.before() - fall.after());
        double share = JUMP * median(falls, fall -> -fall.change());
        List<Integer> jumps = IntStream.range(1, values.length)
                .filter(i -> Math.abs(values[i] - values[i - 1])
                        > Math.max(size, share * Math.min(values[i], values[i - 1])))
                .boxed()
                .toList();
        return NoisySteps.of(values, jumps, Math.min(ALWAYS_RELEVANT, share));
    }

    private static double median(List<Step> steps, ToDoubleFunction<Step> value) {
        return Samples.of(steps.stream().mapToDouble(value).toArray()).quantile(0.5);
    }
}
