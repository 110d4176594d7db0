package dev.drydock.sim.registry;

import dev.drydock.sim.random.RandomStream;

/**
 * The sessions of all clients of a registry: numbers from -2 down, spaced so that all sessions of one client are at the
 * same site of the network.
 */
public final class ClientSessions {
    private static final long HIGHEST = -2;

    private final RandomStream random;
    private final int stride;

    /**
     * Creates the sessions of this number of clients.
     *
     * @param sites number of sites for registry clients in the network
     */
    public ClientSessions(RandomStream random, int clients, int sites) {
        this.random = random;
        this.stride = Math.ceilDiv(clients, sites) * sites;
    }

    /** Returns the first session of a client. */
    public long first(int client) {
        return HIGHEST - client;
    }

    /** Returns the session of the same client after this one. */
    public long next(long session) {
        return session - stride;
    }

    /** Returns the client of a session. */
    public int client(long session) {
        return (int) ((HIGHEST - session) % stride);
    }

    /** Returns the random stream that all clients share. */
    public RandomStream random() {
        return random;
    }
}
