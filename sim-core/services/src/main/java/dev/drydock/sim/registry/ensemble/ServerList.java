package dev.drydock.sim.registry.ensemble;

import dev.drydock.record.course.LookupStats;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.registry.RegisteredService;
import java.util.Optional;

/** The list of one balancer. */
public final class ServerList {
    private final int service;
    private final RegisteredService of;
    private final Discovery.Subscriber subscriber;
    private final Optional<LookupStats> lookups;
    private long revision;

    ServerList(int service, RegisteredService of, Discovery.Subscriber subscriber) {
        this.service = service;
        this.of = of;
        this.subscriber = subscriber;
        this.lookups = subscriber.lookups();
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

    /** Records a periodic look-up. */
    public void asked(long now) {
        lookups.ifPresent(stats -> stats.asked(now));
    }

    /**
     * Records that a look-up has failed now.
     *
     * @param since when a periodic look-up began; now for a watch
     */
    public void failed(LookupFailure failure, Connection over, long since) {
        over.cause(failure).ifPresent(cause -> {
            subscriber.unserved();
            lookups.ifPresent(stats -> stats.failed(cause, since, over.now()));
        });
    }

    void show(Listing listing) {
        revision = listing.revision();
        subscriber.listed(listing.servers());
    }
}
