package dev.drydock.record;

import java.util.OptionalDouble;

/**
 * Adds a measure, which expectations, comparisons and reports then use like a built-in one. Providers are found through
 * {@link java.util.ServiceLoader}. One instance serves all trials, simulated and live, on several threads.
 */
public interface MeasureProvider {
    /** Returns its declaration. */
    Measure measure();

    /**
     * Returns its value in a trial, at least 0; empty if the trial has nothing to measure. By default this is what a
     * protocol or policy counted under the measure's name, per second if it is a rate.
     */
    default OptionalDouble value(MeasuredTrial trial) {
        Measure measure = measure();
        OptionalDouble counted = trial.counted(measure.name());
        return measure.unit() == Measure.Unit.PER_SECOND && counted.isPresent()
                ? OptionalDouble.of(counted.getAsDouble() / trial.seconds())
                : counted;
    }

    /**
     * Returns true if {@link #value} may read the history, so that all of it must be kept. Return false to let long trials
     * keep only its beginning, and need no more memory than short ones.
     */
    default boolean readsHistory() {
        return true;
    }
}
