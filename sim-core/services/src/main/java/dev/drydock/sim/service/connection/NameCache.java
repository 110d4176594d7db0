package dev.drydock.sim.service.connection;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.ServiceWitness.Errand;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.spec.ConnectionSpec;

/**
 * The addresses that a gRPC client knows. Like the DNS resolver of grpc-go, it never polls: it looks them up again only
 * on request, at most once in an interval. A look-up that finds none drops the old ones and is repeated with backoff.
 */
final class NameCache {
    private final Client client;
    private final Simulation simulation;
    private final boolean follows;
    private final long interval;
    private final Backoff backoff = new Backoff(Backoff.USUAL_LONGEST_NANOS);
    private final Timer timer;
    private int[] latest = {};
    private long lookedUp;
    /** Number of the latest addresses that the client does not know. */
    private int unknown;

    NameCache(Client client) {
        this.client = client;
        this.simulation = client.simulation;
        this.follows = client.rules.spec.resolve() == ConnectionSpec.Resolve.ON_CHANGE;
        this.interval = Rules.limited(client.rules.spec.resolveIntervalNanos());
        this.timer = simulation.timer(this::lookUp);
    }

    /** Makes the first look-up, which finds nothing yet. */
    void start() {
        if (!follows) {
            lookUp();
        }
    }

    /**
     * Handles the list that a look-up would now return.
     *
     * @param atOnce true to look it up, whenever the last look-up was
     */
    void listed(int[] servers, boolean atOnce) {
        latest = servers;
        if (follows || atOnce) {
            lookUp();
        } else {
            int missing = 0;
            for (int server : servers) {
                missing += client.roster.lists(server) ? 0 : 1;
            }
            noteUnknown(missing);
        }
    }

    private void noteUnknown(int servers) {
        if (servers != unknown) {
            client.endpoints.stats().unknown(servers - unknown, simulation.now());
            unknown = servers;
        }
    }

    /** Asks for another look-up. */
    void refresh() {
        if (!follows && !timer.isArmed()) {
            timer.arm(Math.max(0, lookedUp + interval - simulation.now()));
        }
    }

    /** Looks them up now, whenever the last look-up was. */
    void lookUp() {
        noteUnknown(0);
        if (latest.length == 0 && !follows) {
            timer.arm(backoff.next(client.random));
            client.roster.adopt(latest);
            client.resolved(false);
            return;
        }
        timer.cancel();
        backoff.reset();
        lookedUp = simulation.now();
        client.endpoints.stats().count(ConnectionStats.Event.LOOKUP, lookedUp);
        client.owner.errand(Errand.LOOKUP);
        boolean anyNew = false;
        for (int i = latest.length - 1; i >= 0 && !anyNew; i--) {
            anyNew = !client.roster.lists(latest[i]);
        }
        client.roster.adopt(latest);
        client.resolved(anyNew);
    }
}
