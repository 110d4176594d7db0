package dev.drydock.sim.measure;

import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Window;

/**
 * Duration of a trial, and the part that is measured.
 *
 * @param durationNanos during which clients start operations and faults happen; above 0
 * @param warmupNanos start of that time which is not measured
 * @param intervalNanos of the time series of what clients measure; above 0
 * @param untilLeader whether the trial ends when a node first becomes leader
 * @param startsRunning whether a group and containers start before time 0, so that the trial begins with them at work
 */
public record MeasureSpec(
        long durationNanos, long warmupNanos, long intervalNanos, boolean untilLeader, boolean startsRunning) {
    private static final long MOST_INTERVALS = 1_000_000;

    public MeasureSpec {
        if (durationNanos < 1) {
            throw new IllegalArgumentException(Completeness.NO_DURATION);
        }
        if (warmupNanos < 0 || warmupNanos >= durationNanos) {
            throw new IllegalArgumentException("the warm-up must be at least 0 and shorter than the duration");
        }
        if (intervalNanos < 1 || durationNanos / intervalNanos > MOST_INTERVALS) {
            throw new IllegalArgumentException("the interval must be above 0 and at least a millionth of the duration");
        }
        if (untilLeader && startsRunning) {
            throw new IllegalArgumentException("a trial that ends with the first leader must begin without one:"
                    + " remove measure.until or measure.start");
        }
    }

    /** Creates the specification of a trial with a cold start: everything starts at time 0. */
    public MeasureSpec(long durationNanos, long warmupNanos, long intervalNanos, boolean untilLeader) {
        this(durationNanos, warmupNanos, intervalNanos, untilLeader, false);
    }

    /** Returns the part of the trial that is measured. */
    public Window window() {
        return new Window(warmupNanos, durationNanos, intervalNanos);
    }

    /**
     * Measures the whole trial. Intervals last half a second; if the trial is shorter, as long as the trial; at least a
     * millionth of the trial.
     */
    public static MeasureSpec lasting(long durationNanos) {
        long shortest = Math.ceilDiv(durationNanos, MOST_INTERVALS);
        return new MeasureSpec(durationNanos, 0, Math.max(shortest, Math.min(durationNanos, 500_000_000L)), false);
    }
}
