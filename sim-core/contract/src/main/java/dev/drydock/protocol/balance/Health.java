package dev.drydock.protocol.balance;

import java.util.List;

/**
 * One balancer's view of the health of its servers, based on the answers it gets and on active health checks.
 *
 * <p>The driver calls {@link #view} after every method that returned true, and passes the result to the policy.
 */
public interface Health {

    /** Updates the servers listed by discovery, given by number. Returns true if {@link #view} has changed. */
    boolean listed(List<Servers.Server> all, int[] listed, long now);

    /** Notes that a server that is about to be listed has run since before the trial, and so needs no slow start. */
    default void alreadyRunning(int server) {}

    /** Handles the end of an attempt. Returns true if {@link #view} has changed. */
    boolean finished(int server, Ended ended, long latencyNanos, long now);

    /** Handles the result of an active check. Returns true if {@link #view} has changed. */
    boolean checked(int server, boolean passed, long now);

    /**
     * Handles the result of an active check in detail.
     *
     * @param how OK for a pass; FAILED or REJECTED for an error response; TIMED_OUT if there was no response in time;
     *     UNROUTED if no connection could be made or it broke
     * @return true if {@link #view} has changed
     */
    default boolean checked(int server, Ended how, long now) {
        return checked(server, how.isOk(), now);
    }

    /** Handles the passing of time; called every {@link #intervalNanos}. Returns true if {@link #view} has changed. */
    boolean tick(long now);

    /** Returns the interval between calls of {@link #tick}; 0 for none. */
    long intervalNanos();

    /** Returns the time from the end of an active check of a server to its next; 0 for no checks. */
    long checkNanos();

    /** Returns the timeout of an active check. */
    long checkTimeoutNanos();

    /** Returns how long a core of speed 1 works on an active check, which queues like any request. */
    default long checkCostNanos() {
        return 0;
    }

    /** Returns true if only a successful answer passes an active check; otherwise any answer does. */
    default boolean checksDeeply() {
        return true;
    }

    /** Returns the servers that may be chosen, with their current weights. */
    Servers view();

    /** Returns the number of ejections of servers so far. */
    default long ejections() {
        return 0;
    }

    /** Returns true if so few servers are healthy that their health is ignored. */
    default boolean isInPanic() {
        return false;
    }
}
