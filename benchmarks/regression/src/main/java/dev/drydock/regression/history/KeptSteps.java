package dev.drydock.regression.history;

import dev.drydock.stats.Steps.Step;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/** Keeps a further regression from lowering the number of listed ones, whatever a search makes of it. */
final class KeptSteps {
    /** Each lasting rise costs one more search, the latest first. This many values allow for all rises in 600 results. */
    private static final int MOST_SEARCHED = 200_000;

    private KeptSteps() {}

    /**
     * Returns the steps that a search finds. If it found other regressions before a lasting rise, and no fewer, those stay.
     *
     * @param bar what the values from an index on must exceed to be a rise
     */
    static List<Step> of(double[] values, IntToDoubleFunction bar, Function<double[], List<Step>> search) {
        return of(values, bar, search, MOST_SEARCHED);
    }

    private static List<Step> of(
            double[] values, IntToDoubleFunction bar, Function<double[], List<Step>> search, int left) {
        List<Step> steps = search.apply(values);
        int rise = lastRise(values, bar);
        if (rise == 0 || left <= 0) {
            return steps;
        }
        List<Step> earlier = of(Arrays.copyOf(values, rise), bar, search, left - rise);
        return places(steps).containsAll(places(earlier)) || regressions(steps) > regressions(earlier)
                ? steps
                : Stream.concat(earlier.stream(), steps.stream().filter(step -> step.at() >= rise))
                        .toList();
    }

    /** Returns the last index from which all values exceed its bar; 0 if there is none. */
    private static int lastRise(double[] values, IntToDoubleFunction bar) {
        double lowest = Double.POSITIVE_INFINITY;
        for (int at = values.length - 1; at > 0; at--) {
            lowest = Math.min(lowest, values[at]);
            if (lowest > bar.applyAsDouble(at)) {
                return at;
            }
        }
        return 0;
    }

    static long regressions(List<Step> steps) {
        return places(steps).size();
    }

    private static List<Integer> places(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.after() > step.before())
                .map(Step::at)
                .toList();
    }
}
