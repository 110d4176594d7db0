package dev.drydock.regression.history;

import dev.drydock.stats.Samples;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/** Recognises a count that rises and falls back too often to be exact, and finds its clear changes. */
final class NoisyCount {
    /** A lasting change of this share is searched for however noisy a count is. */
    private static final double ALWAYS_RELEVANT = 0.04;

    /** A count that rises and falls back in more than one out of this many measurements is not exact. */
    private static final int OFTEN = 8;

    private static final int FEWEST_FALLS = 3;

    /** A change that is this many times the usual fall of such a count is a step at once. */
    private static final int JUMP = 4;

    private NoisyCount() {}

    /** Returns the clear changes on a scale, unless the count is exact. Takes the steps that an exact count would have. */
    static Optional<List<Step>> steps(List<CountLevel> scale, List<Step> exact) {
        // Only falls are evidence of noise, so that a further regression cannot hide the earlier ones.
        List<Step> falls = fallsBack(exact);
        if (falls.size() < FEWEST_FALLS || OFTEN * falls.size() <= scale.size()) {
            return Optional.empty();
        }
        double tolerance = scale.stream().mapToDouble(CountLevel::tolerance).reduce(1, Math::min);
        double[] values = scale.stream().mapToDouble(CountLevel::value).toArray();
        // The search needs logarithms, and a count may be 0.
        double least = StatUtils.min(values);
        double lift = least > 0 ? 0 : 1 - least;
        double[] lifted = Arrays.stream(values).map(value -> value + lift).toArray();
        List<Step> liftedFalls = plus(falls, lift);
        return Optional.of(plus(
                KeptSteps.of(
                        lifted,
                        at -> lifted[at - 1] * (1 + tolerance),
                        (part, until) -> search(part, until, liftedFalls)),
                -lift));
    }

    private static List<Step> plus(List<Step> steps, double more) {
        return steps.stream()
                .map(step -> new Step(step.at(), step.before() + more, step.after() + more))
                .toList();
    }

    /** Returns the falls that undo most of the latest rise, alone or with those before them. */
    private static List<Step> fallsBack(List<Step> steps) {
        List<Step> falls = new ArrayList<>();
        Optional<Step> rise = Optional.empty();
        for (Step step : steps) {
            if (step.after() > step.before()) {
                rise = Optional.of(step);
            } else if (rise.isPresent()
                    && step.after() < (rise.get().before() + rise.get().after()) / 2) {
                falls.add(new Step(step.at(), Math.max(step.before(), rise.get().after()), step.after()));
                rise = Optional.empty();
            }
        }
        return falls;
    }

    /** Searches a part of a count. Falls after its end say how noisy it is only if there are too few before. */
    private static List<Step> search(double[] values, int until, List<Step> allFalls) {
        List<Step> known = allFalls.stream().filter(fall -> fall.at() < until).toList();
        List<Step> falls = known.size() < FEWEST_FALLS ? allFalls : known;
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
