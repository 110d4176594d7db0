package dev.drydock.sim.registry.ensemble;

import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.registry.RegisteredService;

/** The list of one balancer. */
public final class ServerList {
    private final int service;
    private final RegisteredService of;
    private final Discovery.Subscriber subscriber;
    private long revision;

    ServerList(int service, RegisteredService of, Discovery.Subscriber subscriber) {
        this.service = service;
        this.of = of;
        this.subscriber = subscriber;
    }

    /** Returns the number of its service. */
    public int service() {
        return service;
    }

    /** Returns its service. */
    public RegisteredService of() {
        return of;
    }

    /** Returns the revision that it shows. */
    public long revision() {
        return revision;
    }

    /** Shows a listing if it is newer. */
    public void advance(Listing listing) {
        if (listing.revision() > revision) {
            show(listing);
        }
    }

    /** Shows a listing, even an older one. */
    public void replace(Listing listing) {
        if (listing.revision() != revision) {
            show(listing);
        }
    }

    void show(Listing listing) {
        revision = listing.revision();
        subscriber.listed(listing.servers());
    }
}
