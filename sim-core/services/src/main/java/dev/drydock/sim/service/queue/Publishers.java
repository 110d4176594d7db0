package dev.drydock.sim.service.queue;

import dev.drydock.engine.Boot;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.traffic.RequestOrigin;
import java.util.ArrayList;
import java.util.List;

/** Answers those who wait for a message to be confirmed or done. Each answer is an event, so that none interrupts the broker. */
final class Publishers extends Entity {
    private static final int TAG_BITS = 32;

    private final Simulation simulation;
    private final List<RequestOrigin> origins = new ArrayList<>();

    Publishers(Simulation simulation) {
        super(simulation);
        this.simulation = simulation;
    }

    /** Returns one number for an origin and its tag. */
    long ticket(RequestOrigin origin, int tag) {
        if (!origins.contains(origin)) {
            origins.add(origin);
        }
        return (long) origins.indexOf(origin) << TAG_BITS | tag;
    }

    Boot sender(long ticket) {
        return origins.get((int) (ticket >> TAG_BITS)).sender((int) ticket);
    }

    void answer(long ticket, Ended how, long delay) {
        simulation.schedule(this, delay, 0, ticket, how);
    }

    @Override
    protected void handle(int kind, long ticket, Object payload) {
        origins.get((int) (ticket >> TAG_BITS)).done((int) ticket, (Ended) payload, 0);
    }
}
