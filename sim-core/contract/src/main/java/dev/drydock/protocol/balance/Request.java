package dev.drydock.protocol.balance;

/**
 * A request as a balancer sees it. The driver may reuse one object for all requests, so do not keep a reference to it.
 */
public interface Request {

    /** Returns a well-mixed 64-bit hash of the request's key or session; equal for equal keys. */
    long key();

    /** Returns its priority; 0 is the highest. */
    int priority();

    /**
     * Returns its size: the time that a server of speed 1 needs for it, in nanoseconds. Only clairvoyant policies use
     * it; they are bounds for the others, or models of systems in which sizes are known.
     */
    long work();

    /**
     * Returns the server to be avoided if there is another; -1 if there is none. It is the one that was tried last, unless
     * all others have an attempt of the request under way.
     */
    int avoid();

    /**
     * Returns true if the next attempt should not go to this server: it is the one to {@link #avoid}, or another attempt of
     * the request is under way there. If two or more servers may be chosen, it is false for at least one. If a policy
     * chooses a server that has an attempt under way all the same, the balancer takes another one at random.
     */
    default boolean avoids(int server) {
        return server >= 0 && server == avoid();
    }

    /**
     * Returns true if the server was already tried and should be avoided; always false if the request may go to the
     * same server again. {@link #avoid} is one of these servers.
     */
    default boolean wasTriedAt(int server) {
        return server >= 0 && server == avoid();
    }
}
