package dev.drydock.regression.history;

import dev.drydock.stats.Samples;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.FastMath;

/**
 * Finds steps in values that vary. Jumps far beyond the noise come first, and the search for {@link Steps} runs between
 * them, because it needs several results at each level.
 */
final class NoisySteps {
    /** Number of values before a jump that show the noise, if there are that many. */
    static final int RECENT = 20;

    /** A jump of this many times the third-highest noise counts, however high the two highest are. */
    private static final int FAR = 5;

    private NoisySteps() {}

    /**
     * Finds steps in times.
     *
     * @param firm each value without its noise, from which the next result of a chain starts
     */
    static List<Step> ofTimes(double[] values, double[] firm, double margin) {
        return KeptSteps.of(
                values,
                at -> Math.min(values[at - 1], firm[at - 1]) * (1 + margin),
                (part, _) -> withoutExcursions(part, margin));
    }

    /** Leaves out {@link Excursions}, unless that loses a slowdown. */
    private static List<Step> withoutExcursions(double[] values, double margin) {
        List<Step> steps = lasting(values, margin);
        Excursions excursions = new Excursions(values, margin);
        if (excursions.isEmpty()) {
            return steps;
        }
        List<Step> without = lasting(excursions.levelled(), margin).stream()
                .filter(step -> !excursions.resemble(step) || steps.stream().anyMatch(each -> each.at() == step.at()))
                .toList();
        return KeptSteps.regressions(without) >= Math.max(1, KeptSteps.regressions(steps)) ? without : steps;
    }

    /**
     * A jump leaves a gap between the {@link Steps#SHORTEST} values on each side that exceeds the
     * margin, and twice the noise before it. Later values therefore cannot undo it.
     */
    private static List<Step> lasting(double[] values, double margin) {
        List<Integer> jumps = new ArrayList<>();
        List<Double> noise = new ArrayList<>();
        for (int at = 1; at < values.length; at++) {
            double gap = gap(values, at);
            if (at < Steps.SHORTEST || gap <= 1 + margin || gap <= leastJump(noise)) {
                // A lasting slowdown is no noise, even if it is too early or too small for a jump.
                if (values[at] < values[at - 1] || gap <= 1 + margin) {
                    noise.add(Math.max(values[at] / values[at - 1], values[at - 1] / values[at]));
                }
            } else if (at + Steps.SHORTEST <= values.length) {
                jumps.add(at);
            } else {
                // These values are too few for a step, but enough to disturb the search.
                return of(Arrays.copyOf(values, at), jumps, margin);
            }
        }
        return of(values, jumps, margin);
    }

    /** Returns the factor between the two sides of an index; at most 1 if they overlap. */
    private static double gap(double[] values, int at) {
        int before = Math.min(at, Steps.SHORTEST);
        int after = Math.min(values.length - at, Steps.SHORTEST);
        return Math.max(
                StatUtils.min(values, at, after) / StatUtils.max(values, at - before, before),
                StatUtils.min(values, at - before, before) / StatUtils.max(values, at, after));
    }

    /** @param noise the factors between earlier neighbours, without the jumps */
    private static double leastJump(List<Double> noise) {
        if (noise.isEmpty()) {
            return 1;
        }
        Samples recent = Samples.of(noise.subList(Math.max(0, noise.size() - RECENT), noise.size()));
        // The highest may be a small step, and the two highest a change that was reverted.
        double high = recent.quantile(0.9);
        double third = recent.size() > Steps.SHORTEST ? recent.ranked(recent.size() - 2) : high;
        return Math.min(high * high, FastMath.pow(third, FAR));
    }

    /** Returns the jumps at these ascending indices, and the steps between them. */
    static List<Step> of(double[] values, List<Integer> jumps, double margin) {
        List<Step> steps = new ArrayList<>();
        int level = 0;
        for (int i = 0; i <= jumps.size(); i++) {
            int from = i == 0 ? 0 : jumps.get(i - 1);
            int until = i < jumps.size() ? jumps.get(i) : values.length;
            List<Step> within = Steps.of(Arrays.copyOfRange(values, from, until), margin);
            if (i > 0) {
                int end = within.isEmpty() ? until : from + within.getFirst().at();
                steps.add(jump(values, level, from, end, margin));
            }
            within.forEach(step -> steps.add(new Step(from + step.at(), step.before(), step.after())));
            level = steps.isEmpty() ? 0 : steps.getLast().at();
        }
        return steps;
    }

    /**
     * Returns a jump between its levels, or between its nearest values if an unlisted change has blurred the levels. An
     * outlier has no level, so only its neighbour shows its size.
     */
    private static Step jump(double[] values, int from, int at, int until, double margin) {
        Step single = new Step(at, values[at - 1], values[at]);
        return Stream.of(
                        Steps.between(values, from, at, until),
                        Steps.between(
                                values, Math.max(from, at - Steps.SHORTEST), at, Math.min(until, at + Steps.SHORTEST)))
                .filter(step -> Math.signum(single.after() - single.before()) * (step.after() - step.before())
                        > margin * Math.min(step.before(), step.after()))
                .findFirst()
                .orElse(single);
    }
}
