package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.stats.Steps.Step;
import java.util.List;

/** Times that were all compared with one baseline. */
final class PlainTimes {
    static final Environment ENVIRONMENT = new Environment(new Conditions("", 25), "", Environment.Method.CURRENT);

    private PlainTimes() {}

    static List<Step> steps(double[] times, double margin) {
        return NoisySteps.ofTimes(times, times, margin);
    }
}
