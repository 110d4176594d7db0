package dev.drydock.record;

import java.util.OptionalDouble;

/**
 * A finished trial, as a {@link MeasureProvider} sees it. The history and the timeline of the outcome include the
 * warm-up; its measures, latencies and counts do not.
 *
 * @param warmupNanos the end of the warm-up
 * @param endNanos the end of the load
 */
public record MeasuredTrial(TrialOutcome outcome, long warmupNanos, long endNanos) {
    /**
     * Returns the sum of what nodes and balancers counted under a name; empty if none ever counted it. To have a value in
     * every trial, count 0 at the start.
     */
    public OptionalDouble counted(String name) {
        Long count = outcome.counts().get(name);
        return count == null ? OptionalDouble.empty() : OptionalDouble.of((double) count);
    }

    /** Returns the value of one of Drydock's own measures; empty if the trial has none. */
    public OptionalDouble value(String measure) {
        Double value = outcome.record().measures().get(measure);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** Returns the length of the measured time. */
    public double seconds() {
        return (endNanos - warmupNanos) / 1e9;
    }
}
