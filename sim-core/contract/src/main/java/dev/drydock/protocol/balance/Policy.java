package dev.drydock.protocol.balance;

/**
 * A balancing policy, used by one balancer: it chooses a server for each attempt of a request.
 *
 * <p>The driver calls {@link #servers} before the first {@link #pick}. For every attempt that is sent, it calls {@link
 * #started} exactly once and later {@link #finished} exactly once, whatever the result. A policy is a mutable object,
 * so that a pick takes some ten nanoseconds and allocates nothing; time, random numbers and information about servers
 * are passed in, so that it stays deterministic. For logarithms and powers, Commons Math's {@code FastMath} gives the
 * same bits on every platform.
 *
 * <p>A balancer that chooses per connection reports each connection as one attempt, which lasts until it closes.
 */
public interface Policy {
    /** Returned by {@link #pick} if no server can be chosen. */
    int NOBODY = -1;

    /** Replaces the set of servers that may be chosen. The policy keeps what it knows about servers that remain. */
    void servers(Servers servers, long now);

    /**
     * Chooses a server for an attempt.
     *
     * @return the number of an eligible server, or {@link #NOBODY} if there is none
     */
    int pick(Request request, Context context);

    /**
     * Lets a {@linkplain PolicyProvider#isSticky sticky} policy choose afresh at the next pick, because its client has
     * looked up the servers again.
     */
    default void reconsider() {}

    /** Handles the start of an attempt at a server, usually the one just picked. */
    default void started(int server, long now) {}

    /**
     * Handles the end of an attempt, as this balancer sees it.
     *
     * @param latencyNanos time since {@link #started}, whatever the result
     */
    default void finished(int server, Ended ended, long latencyNanos, long now) {}

    /**
     * Handles a load report that came with an answer; only if {@link PolicyProvider#hears} returns {@link Hears#LOAD}.
     */
    default void reported(int server, Load load, long now) {}

    /** Handles the answer to a {@link Context#probe}. */
    default void probed(int server, Load load, long now) {}

    /** Handles a server's message to this balancer alone that it is idle; only for {@link Hears#IDLENESS}. */
    default void idle(int server, long now) {}

    /**
     * Returns the number of idle servers that this policy knows of; a server that becomes idle may report to the
     * balancer with the fewest.
     */
    default int idleServers() {
        return 0;
    }

    /** How a policy uses the weights of servers. */
    enum Weights {
        /** Weights do not affect its choices. */
        IGNORED,
        /**
         * Uses the configured weights. A server in slow start has its full weight, so that keys do not move meanwhile.
         */
        CONFIGURED,
        /** Uses the current weights, so that a server in slow start gets fewer requests. */
        CURRENT
    }

    /** Information that a policy needs in addition to the results of its own attempts. */
    enum Hears {
        /** The number of requests at each server: {@link Context#requestsAt}. */
        REQUESTS,
        /** The amount of work: {@link Context#workAt} and {@link Request#work}. */
        WORK,
        /** Messages of servers that become idle: {@link #idle}. */
        IDLENESS,
        /** Load reports that come with each answer: {@link #reported}. */
        LOAD,
        /** Answers to probes: {@link #probed}. */
        PROBES
    }
}
