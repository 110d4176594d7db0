package dev.drydock.regression.history;

import dev.drydock.stats.Steps.Step;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps a further regression from lowering the number of listed ones, whatever a search makes of it. */
final class KeptSteps {
    /** Each of the latest rises costs one more search. A loss before those would have to outweigh them all. */
    private static final int RISES = 4;

    private KeptSteps() {}

    /**
     * Returns the steps that a search finds. If it found as many regressions before a lasting rise, those stay.
     *
     * @param margin the smallest relative rise
     */
    static List<Step> of(double[] values, double margin, Function<double[], List<Step>> search) {
        return of(values, margin, search, RISES);
    }

    private static List<Step> of(double[] values, double margin, Function<double[], List<Step>> search, int rises) {
        List<Step> steps = search.apply(values);
        int rise = lastRise(values, margin);
        if (rise == 0 || rises == 0) {
            return steps;
        }
        List<Step> earlier = of(Arrays.copyOf(values, rise), margin, search, rises - 1);
        return regressions(earlier) == 0 || regressions(steps) > regressions(earlier)
                ? steps
                : Stream.concat(earlier.stream(), steps.stream().filter(step -> step.at() >= rise))
                        .toList();
    }

    /** Returns the last index from which all values exceed the previous one by the margin; 0 if there is none. */
    private static int lastRise(double[] values, double margin) {
        double lowest = Double.POSITIVE_INFINITY;
        for (int at = values.length - 1; at > 0; at--) {
            lowest = Math.min(lowest, values[at]);
            if (lowest > values[at - 1] * (1 + margin)) {
                return at;
            }
        }
        return 0;
    }

    static long regressions(List<Step> steps) {
        return steps.stream().filter(step -> step.after() > step.before()).count();
    }
}
