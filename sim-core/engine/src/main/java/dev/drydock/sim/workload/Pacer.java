package dev.drydock.sim.workload;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Gives each operation to a random free client. The gaps are uniform, and time that is spent waiting for a client is not made up. */
final class Pacer {
    private final Simulation simulation;
    private final RandomStream random;
    private final long longestGap;
    private final long until;
    private final Consumer<ClientProcess> begin;
    private final Timer timer;
    private final List<ClientProcess> free = new ArrayList<>();
    private long due;

    /** @param until no operation starts then or later */
    Pacer(Simulation simulation, ArrivalSpec.Paced spec, long until, Consumer<ClientProcess> begin) {
        this.simulation = simulation;
        this.random = simulation.stream(Streams.ARRIVALS);
        this.longestGap = (long) (2e9 / spec.perSecond());
        this.until = until;
        this.begin = begin;
        this.timer = simulation.timer(this::startOne);
    }

    /** Takes a client that has no operation. */
    void add(ClientProcess client) {
        free.add(client);
        if (free.size() == 1) {
            schedule();
        }
    }

    private void schedule() {
        long at = Math.max(due, simulation.now());
        if (at < until && !free.isEmpty()) {
            timer.arm(at - simulation.now());
        }
    }

    private void startOne() {
        ClientProcess client = free.set(random.nextInt(free.size()), free.getLast());
        free.removeLast();
        due = simulation.now() + random.nextBetween(1, longestGap);
        schedule();
        begin.accept(client);
    }
}
