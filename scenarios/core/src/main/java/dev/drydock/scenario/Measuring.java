package dev.drydock.scenario;

import java.util.OptionalLong;

/**
 * How a scenario is measured.
 *
 * @param warmupNanos time at the start of a trial that is left out of the measures; empty if a pilot determines it by
 *     MSER-5
 * @param trials number of trials, each with its own seed; the minimum if a precision is set
 * @param intervalNanos of the series over time; {@link #BY_DURATION} until it is derived from the duration
 * @param confidence of the intervals, between 0 and 1
 * @param untilLeader true if a trial ends when a node first becomes leader
 * @param precision at which no further trials are added
 * @param start how each trial begins
 */
public record Measuring(
        OptionalLong warmupNanos,
        int trials,
        long intervalNanos,
        double confidence,
        boolean untilLeader,
        Precision precision,
        TrialStart start) {
    /** An interval that is derived from the duration. */
    public static final long BY_DURATION = 0;

    public Measuring {
        if (precision.isAsked() && trials < 2) {
            throw new IllegalArgumentException("trials must be at least 2 when a precision is set");
        }
        if (precision.isAsked() && precision.maxTrials() < trials) {
            throw new IllegalArgumentException(
                    "maxTrials must be at least the number of trials, " + trials + ", not " + precision.maxTrials());
        }
    }

    /** Creates settings that leave the start to the question of the scenario. */
    public Measuring(
            OptionalLong warmupNanos,
            int trials,
            long intervalNanos,
            double confidence,
            boolean untilLeader,
            Precision precision) {
        this(warmupNanos, trials, intervalNanos, confidence, untilLeader, precision, TrialStart.AUTO);
    }

    /** Returns the same settings with another start. */
    public Measuring starting(TrialStart other) {
        return new Measuring(warmupNanos, trials, intervalNanos, confidence, untilLeader, precision, other);
    }

    /** Replaces a warm-up that is still to be determined by this one. */
    public Measuring warmedUp(long warmup) {
        return warmupNanos.isPresent()
                ? this
                : new Measuring(
                        OptionalLong.of(warmup), trials, intervalNanos, confidence, untilLeader, precision, start);
    }

    /**
     * Derives missing values from the duration of the scenario.
     *
     * @param swept true if the scenario has a sweep
     */
    public Measuring lasting(long durationNanos, boolean swept) {
        long usual = swept ? SeriesInterval.inSweep(durationNanos) : SeriesInterval.usual(durationNanos);
        return intervalNanos != BY_DURATION
                ? this
                : new Measuring(warmupNanos, trials, usual, confidence, untilLeader, precision, start);
    }

    /** Fixes the warm-up, the interval of the series and the number of trials. */
    public Measuring fixed(long warmup, long interval, int count) {
        return new Measuring(OptionalLong.of(warmup), count, interval, confidence, untilLeader, Precision.NONE, start);
    }
}
