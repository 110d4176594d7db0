package dev.drydock.regression.history;

import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/** Keeps a further regression from lowering the number of listed ones, whatever a search makes of it. */
final class KeptSteps {
    /** A step this many values before a lasting rise is final. The search after the rise begins twice as far back. */
    private static final int FINAL = 100;

    private KeptSteps() {}

    /** Finds the steps in a part of a series. */
    interface Search {
        /** Takes a part, and the index in the series at which it ends. */
        List<Step> in(double[] part, int until);
    }

    /**
     * Searches up to each lasting rise in turn, and then to the end. The regressions that one search found stay, unless
     * the next finds more.
     *
     * @param bar what the values from an index on must exceed to be a rise
     */
    static List<Step> of(double[] values, IntToDoubleFunction bar, Search search) {
        List<Integer> ends = new ArrayList<>();
        for (int end = values.length; end > 0; end = lastRise(values, end, bar)) {
            ends.add(end);
        }
        List<Step> steps = new ArrayList<>();
        int settled = 0;
        int rise = 0;
        for (int end : ends.reversed()) {
            while (settled < steps.size() && steps.get(settled).at() < rise - FINAL) {
                settled++;
            }
            continueWith(steps.subList(settled, steps.size()), rise, near(values, rise, end, search));
            rise = end;
        }
        return steps;
    }

    /** Returns the steps up to an end that are not final at a rise. */
    private static List<Step> near(double[] values, int rise, int end, Search search) {
        int from = Math.max(0, rise - 2 * FINAL);
        return search.in(Arrays.copyOfRange(values, from, end), end).stream()
                .map(step -> new Step(from + step.at(), step.before(), step.after()))
                .filter(step -> step.at() >= rise - FINAL)
                .toList();
    }

    private static void continueWith(List<Step> earlier, int rise, List<Step> found) {
        boolean replaces = places(found).containsAll(places(earlier)) || regressions(found) > regressions(earlier);
        if (replaces) {
            earlier.clear();
        }
        found.stream().filter(step -> replaces || step.at() >= rise).forEach(earlier::add);
    }

    /** Returns the last index from which all values up to an end exceed its bar; 0 if there is none. */
    private static int lastRise(double[] values, int end, IntToDoubleFunction bar) {
        double lowest = Double.POSITIVE_INFINITY;
        for (int at = end - 1; at > 0; at--) {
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
