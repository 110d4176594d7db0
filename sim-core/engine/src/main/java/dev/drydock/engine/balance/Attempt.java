package dev.drydock.engine.balance;

import dev.drydock.protocol.balance.Policy;

/**
 * An attempt: one request sent once to one server, as its balancer tracks it. The object can be reused for another
 * attempt.
 */
public abstract class Attempt {
    /** The previous attempt of the same request that is still under way; null if there is none. */
    Attempt before;

    private int number;
    private int server;
    private long sentAt;

    /**
     * Starts using this object for an attempt that is sent now.
     *
     * @param which number among the attempts of its request, from 0
     * @param to the server; {@link Policy#NOBODY} if there is none
     */
    public final void identify(int which, int to, long now) {
        number = which;
        server = to;
        sentAt = now;
    }

    /** Returns its number among the attempts of its request, from 0. */
    public final int number() {
        return number;
    }

    /** Returns the server; {@link Policy#NOBODY} if there was none, {@link Dispatcher#LATER} if it is not known yet. */
    public final int server() {
        return server;
    }

    /** Returns the time at which it was sent. */
    public final long sentAt() {
        return sentAt;
    }
}
