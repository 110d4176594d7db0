package dev.drydock.sim.service.cause;

import dev.drydock.record.Cause;

/** Explains why servers that are containers do not answer. It returns the same object for the same cause. */
public interface Replicas {
    /**
     * Returns why a server does not answer now.
     *
     * @param accepted true for a request that it had accepted while it worked
     */
    Cause outage(int server, boolean accepted);

    /** Returns why requests are routed to no replica now. */
    Cause absence();

    /** Returns the key that sets the number of replicas. */
    String countKey();
}
