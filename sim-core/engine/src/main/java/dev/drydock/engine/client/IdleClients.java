package dev.drydock.engine.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The idle client processes of an open-loop load. Each arrival uses one, or a new one if none is idle, so that a
 * stalled system does not delay arrivals. Arrivals go through a round of clients, so that they come evenly from all
 * places and go evenly to all nodes, however few operations are under way.
 *
 * @param <P> a process; processes are numbered from 0 in the order of their creation
 */
public final class IdleClients<P> {
    private final List<List<P>> idle = new ArrayList<>();
    private final Supplier<P> more;
    private int made;
    private int turn;

    /**
     * Starts without processes.
     *
     * @param round number of clients in a round, see {@link LeaderSearch#round}
     * @param more creates the next process
     */
    public IdleClients(int round, Supplier<P> more) {
        for (int i = 0; i < round; i++) {
            idle.add(new ArrayList<>());
        }
        this.more = more;
    }

    /** Returns the process for the next arrival. */
    public P next() {
        List<P> free = idle.get(turn);
        while (free.isEmpty()) {
            add(made++, more.get());
        }
        turn = (turn + 1) % idle.size();
        return free.removeLast();
    }

    /** Returns a process that is idle again. */
    public void add(int number, P process) {
        idle.get(number % idle.size()).add(process);
    }
}
