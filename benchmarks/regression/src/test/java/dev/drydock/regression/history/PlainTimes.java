package dev.drydock.regression.history;

import dev.drydock.stats.Steps.Step;
import java.util.List;

/** Times that were all compared with one baseline. */
final class PlainTimes {
    private PlainTimes() {}

    static List<Step> steps(double[] times, double margin) {
        return NoisySteps.ofTimes(times, times, margin);
    }
}
