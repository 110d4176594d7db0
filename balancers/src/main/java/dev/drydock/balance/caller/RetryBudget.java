package dev.drydock.balance.caller;

import dev.drydock.protocol.About;

/**
 * Limits a caller's extra attempts, that is, retries and hedges, so that a small failure does not become a retry storm.
 */
public interface RetryBudget {
    /** Allows every attempt. */
    RetryBudget UNLIMITED = now -> true;

    /** Takes one extra attempt out of the budget; returns false if the budget is exhausted. */
    boolean withdraw(long now);

    /** Records the arrival of a request. */
    default void requested(long now) {}

    /** Records an attempt that was answered or timed out. */
    default void ended(boolean ok, long now) {}

    /** Records that a request begins to wait for its retry, or stops waiting. */
    default void backsOff(boolean begins) {}

    /** Records the end of a request. */
    default void over() {}

    /** Records the end of an extra attempt. */
    default void returned() {}

    /** Takes back an extra attempt that was {@linkplain #returned returned} unused; false if there is no room for it now. */
    default boolean retake(long now) {
        return true;
    }

    /** Immutable options of a budget. */
    @About(value = "a budget", example = "{ tokens: { share: 20% } }")
    sealed interface Options
            permits TokenBudget.Options, RatioBudget.Options, ThrottlingBudget.Options, UnderWayBudget.Options {

        /** Creates a new budget. */
        RetryBudget create();
    }
}
