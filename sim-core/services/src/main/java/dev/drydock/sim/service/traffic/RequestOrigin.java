package dev.drydock.sim.service.traffic;

import dev.drydock.engine.Boot;
import dev.drydock.protocol.balance.Ended;

/**
 * The sender of a request to a service: the outside world, a server of another service, or a request that asks several
 * servers.
 */
public interface RequestOrigin {

    /**
     * Handles the end of a request.
     *
     * @param tag by which the sender knows the request
     * @param waited time it waited at servers, in attempts that were answered, in nanoseconds
     */
    void done(int tag, Ended ended, long waited);

    /** Returns the server that made a request that has not ended; null if it came from outside. */
    default Boot sender(int tag) {
        return null;
    }
}
