package dev.drydock.sim.registry.ensemble;

/** The listed servers of a service at one revision. Immutable. */
public final class Listing {
    private final long revision;
    private final int[] servers;

    Listing(long revision, int[] servers) {
        this.revision = revision;
        this.servers = servers;
    }

    /** Returns the number of changes of the list up to this one. */
    public long revision() {
        return revision;
    }

    int[] servers() {
        return servers;
    }
}
