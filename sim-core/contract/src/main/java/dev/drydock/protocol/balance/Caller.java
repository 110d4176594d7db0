package dev.drydock.protocol.balance;

/**
 * The client side of a request: decides when to send attempts, retries and hedges, when to time out, and when a circuit
 * breaker or a limit refuses. Each balancer has one, which handles all of its requests.
 *
 * <p>Requests are small numbers from 0, which the driver reuses after {@link Steps#end}. The attempts of a request are
 * numbered from 0 in the order in which they were sent. The driver calls {@link #answered} exactly once for each
 * attempt that was neither cancelled nor given up, and never from within a call of {@link Steps}: an answer that is
 * available at once, such as UNROUTED, is delivered after the current method has returned.
 */
public interface Caller {

    /** Starts a new request. */
    void begin(int request, long now, Steps steps);

    /** Handles the answer to an attempt: OK, FAILED, REJECTED or UNROUTED; TIMED_OUT if a client of a group gave up. */
    void answered(int request, int attempt, Ended ended, long now, Steps steps);

    /**
     * Handles a timer that fired.
     *
     * @param timer the number given to {@link Steps#set}
     */
    void timer(int request, int timer, long now, Steps steps);

    /**
     * Handles the start of service of an attempt that has not ended yet; called only if {@link #hearsBegun}, at the
     * moment at which service starts. If the caller then gives up other attempts of the request, the server itself
     * notifies the other servers.
     */
    default void begun(int request, int attempt, long now, Steps steps) {}

    /** Returns true if {@link #begun} is to be called. */
    default boolean hearsBegun() {
        return false;
    }

    /** Returns how often a circuit breaker of this caller has opened. */
    default long breakerOpenings() {
        return 0;
    }

    /** Why a caller does not go on with a request. */
    enum Reason {
        /** Its deadline has passed. */
        DEADLINE,
        /** Too many requests are in progress. */
        LIMIT,
        /** A circuit breaker is open. */
        BREAKER,
        /** A throttle holds it back. */
        THROTTLE,
        /** It may be retried, but a budget does not allow that now. */
        NO_BUDGET,
        /** It has retries left, but not for this kind of failure. */
        NOT_RETRIED,
        /** It may be retried, but too many other requests are being retried. */
        TOO_MANY_RETRIES,
        /** It would have been retried, but for its deadline. Follows {@link #DEADLINE}. */
        NO_TIME_TO_RETRY
    }

    /** The actions available to a caller. */
    interface Steps {
        /** Returns this caller's own random stream. */
        Randomness random();

        /**
         * Sends the next attempt of a request. Its number is one more than that of the previous attempt, starting at 0.
         * If no server is available, the attempt is answered later as UNROUTED.
         *
         * @param elsewhere true to avoid servers that were already tried
         * @param deadline when the caller stops waiting for the answer, which its server may be told; {@link
         *     Long#MAX_VALUE} for never
         */
        void send(int request, boolean elsewhere, long deadline);

        /**
         * Ends an attempt with the given result, without waiting for its answer.
         *
         * @param notifyServer true to tell the server to stop working on it
         */
        void giveUp(int request, int attempt, Ended as, boolean notifyServer);

        /**
         * Starts a timer of a request that fires once. If the timer is already running, it is restarted.
         *
         * @param timer a number chosen by the caller, 0 to 15
         * @param delayNanos at least 0
         */
        void set(int request, int timer, long delayNanos);

        /** Cancels a timer of a request. */
        void clear(int request, int timer);

        /**
         * Ends a request. Attempts still under way are cancelled, their servers are notified, and timers are
         * cancelled. The caller gets no further calls for this request.
         */
        void end(int request, Ended ended);

        /**
         * Says why a request is not sent, not retried or about to be ended, before its attempts are given up. This only
         * decides the cause under which reports count it.
         */
        default void explain(int request, Reason reason) {}

        /** Returns true if the server that made a request has gone down, so that no further attempt should be sent. */
        default boolean isOrphaned(int request) {
            return false;
        }

        /**
         * Returns true if the server that made a request is frozen or cut off, so that no attempt should be sent now. The timer then
         * fires when that is over.
         */
        default boolean postpones(int request, int timer) {
            return false;
        }
    }
}
