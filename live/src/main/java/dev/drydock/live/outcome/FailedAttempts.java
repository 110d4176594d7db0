package dev.drydock.live.outcome;

/**
 * An attempt of an operation that was not answered, or several in a row that nodes turned away in the same way.
 *
 * @param node the last one that was asked, from 0
 * @param untilNanos when the next attempt was sent, or else when the last of these ended; since the start of the run
 * @param retries number of attempts that followed one of these
 */
public record FailedAttempts(How how, int node, long untilNanos, int retries) {
    /** What the client saw. */
    public enum How {
        TIMED_OUT,
        /** It timed out after the scenario's network had lost the request or the answer. */
        LOST,
        /** It timed out after the connection was refused or reset. */
        BROKEN,
        /** The server in which the client ran has crashed. */
        GONE,
        /** The time of the call is over. An attempt that was under way follows as an entry of its own. */
        EXPIRED,
        REDIRECTED,
        REFUSED,
        /** The connection to a real system was refused or reset, and the client went on at once. */
        CLOSED,
        /** It timed out after waiting in the load generator, because the node of a real system had too many others. */
        QUEUED;

        /** Returns true if the client waited for its timeout. */
        public boolean isTimeout() {
            return this != REDIRECTED && this != REFUSED && this != CLOSED;
        }
    }
}
