package dev.drydock.record;

/**
 * A bound, and what decided it.
 *
 * @param measure name of the bounded measure; if the bound covers several services, that of the one that decided
 * @param mean over the trials, of what the cause compares with a limit; null if no trial has a value, and in
 *     records of versions up to 0.3.0
 * @param trialsToDecide 0 if more trials are unlikely to change the result; otherwise about how many would settle it
 * @param bound null if an earlier version stored it in a spelling that cannot be read
 */
public record Grounds(String measure, Cause cause, Estimate mean, int trialsToDecide, StatedBound bound) {
    /** The largest {@link #trialsToDecide}; even that many may not be enough. */
    public static final int MAX_TRIALS = 10_000;

    /** The rules that a bound must pass. If several fail, the first one is reported. */
    public enum Cause {
        /** The measure, with the requests that were never answered at their ages. */
        UNANSWERED,
        /** The measure itself. */
        VALUE,
        /** The measure, which is a time that had not ended in some trials. */
        NOT_OVER,
        /** The share of requests that a latency leaves out, because they failed or got no answer. */
        LOST,
        /** The share of trials without a steady state. */
        BACKLOG,
        /** The share of requests that were slower than the bound on a percentile, or lost. */
        LATE,
        /** The share of requests that were under way at the end, and could still fail. */
        UNFINISHED,
        /** Some trials have no value. */
        NO_VALUE,
        /** All trials together have too few requests for the percentile. */
        FEW_REQUESTS
    }

    /** Returns true if more trials could change the result. */
    public boolean couldChange() {
        return trialsToDecide > 0;
    }
}
