package dev.drydock.engine.server;

import dev.drydock.protocol.balance.Admission;

/** Decides which requests a server accepts, which of those it serves, and in which order. */
public final class Intake {
    private final int cores;
    private final int capacity;
    private final Admission rules;

    /**
     * Creates the rules of one server.
     *
     * @param capacity maximum number of waiting requests while all cores are busy
     * @param rules null to accept every request for which there is capacity, and serve them in order
     */
    public Intake(int cores, int capacity, Admission rules) {
        this.cores = cores;
        this.capacity = capacity;
        this.rules = rules;
    }

    /** Returns true if an arriving request is accepted; otherwise it is rejected. */
    public boolean admits(int waiting, int busy, long deadline, long now) {
        return hasRoom(waiting, busy) && (rules == null || rules.admits(waiting, busy, deadline, now));
    }

    /** Returns true if there is a core or a place in the queue for an arriving request. */
    public boolean hasRoom(int waiting, int busy) {
        return busy < cores || waiting < capacity;
    }

    /** Returns true if a request that reaches a free core is served; otherwise it is rejected. */
    public boolean serves(long arrived, int waiting, long deadline, long now) {
        return rules == null || rules.serves(now - arrived, waiting, deadline, now);
    }

    /** Returns true if the newest request is served next, whatever the discipline. */
    public boolean newestFirst(int waiting, long now) {
        return rules != null && rules.newestFirst(waiting, now);
    }

    /** Records that a request has been served. */
    public void served(long arrived, long now) {
        if (rules != null) {
            rules.left(now - arrived, now);
        }
    }
}
