package dev.drydock.sim.service.connection;

import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.Job;

/**
 * One connection from a pool to a server. The object is reused.
 *
 * <p>It has one timer, for the earliest time at which something may be due; requests do not move it. What they do
 * change is in {@link Usage}.
 */
final class Connection {
    final int row;
    int server;

    final Entry inPool = new Entry(this);
    final Entry atServer = new Entry(this);
    /** The attempt for which it is being opened; null if there is none, or it no longer waits. */
    Exchange openedFor;
    /** Why it leads to its server, for people who watch; null if there are none. */
    String why;
    /** When the client began to open it. */
    long begun;

    private final Endpoints endpoints;
    private final Simulation simulation;
    private final Rules rules;
    private final Usage usage;
    private Timer timer;
    private Pool pool;
    private State state = State.CLOSED;
    /** The earliest time at which it can be open. */
    private long due;
    /** When an attempt on it was last given up. */
    private long gaveUp;

    private long expires;
    /** When its keepalive gives up, while the server is silent. */
    private long givesUp;
    /** Why it broke. */
    private End end;

    private enum State {
        OPENING,
        OPEN,
        /** It takes no more requests, and closes after the last answer. */
        DRAINING,
        /** It is gone, but some of its attempts have not ended. */
        BROKEN,
        CLOSED
    }

    /** Why a connection ends. */
    enum End {
        /** It has reached a limit, its server stops, or an attempt on HTTP/1.1 was given up. */
        RETIRED,
        IDLE,
        /** The client no longer uses its server. */
        DROPPED,
        /** The server has lost it. */
        RESET,
        /** A ping got no answer. */
        UNANSWERED;

        boolean breaks() {
            return this == RESET || this == UNANSWERED;
        }
    }

    /** A connection in a chain. */
    static final class Entry extends Chain.Link<Entry> {
        final Connection connection;

        Entry(Connection connection) {
            this.connection = connection;
        }
    }

    Connection(Endpoints endpoints, int row) {
        this.endpoints = endpoints;
        this.simulation = endpoints.simulation;
        this.rules = endpoints.rules;
        this.usage = endpoints.usage;
        this.row = row;
    }

    /** Starts to open it, which takes at least this time. */
    void open(Pool in, int to, long nanos) {
        if (timer == null) {
            timer = simulation.timer(this::fired);
        }
        pool = in;
        server = to;
        state = State.OPENING;
        begun = simulation.now();
        due = begun + Rules.limited(nanos);
        timer.arm(Math.min(nanos, rules.connectTimeout));
    }

    private void fired() {
        switch (state) {
            case OPENING -> connect();
            case OPEN, DRAINING -> check();
            case BROKEN -> failAttempts();
            case CLOSED -> throw new IllegalStateException("a closed connection has no timer");
        }
    }

    private void connect() {
        long now = simulation.now();
        long timeout = begun + rules.connectTimeout;
        Endpoints.Reach reach = now < due ? Endpoints.Reach.SILENT : endpoints.reach(server);
        if (reach == Endpoints.Reach.ACCEPTS) {
            establish(now);
        } else if (reach == Endpoints.Reach.REFUSES || now >= timeout) {
            Pool of = pool;
            Exchange waiting = openedFor;
            int at = server;
            abort(Ended.REJECTED);
            of.failed(at, waiting);
        } else {
            timer.arm((now < due ? Math.min(due, timeout) : timeout) - now);
        }
    }

    private void establish(long now) {
        state = State.OPEN;
        usage.open(row, server, now);
        expires = now + rules.maxAge(pool.client.random);
        givesUp = Rules.NEVER;
        plan(now);
        endpoints.opened(this);
        pool.opened(this);
    }

    /** Ends a connection that has not been opened. */
    private void abort(Ended how) {
        pool.aborted(this);
        endpoints.closed(this, false);
        pool.client.closed(this, how);
        recycle();
    }

    private void check() {
        long now = simulation.now();
        // A gRPC connection ages at the server, which says so with GOAWAY (gRFC A9).
        boolean canAge = !rules.channel || endpoints.reach(server) != Endpoints.Reach.SILENT;
        if (now >= givesUp) {
            breakOff(End.UNANSWERED);
        } else if (state == State.OPEN && isEmpty() && now - idleSince() >= rules.idleTimeout) {
            drain(End.IDLE);
        } else if (state == State.OPEN && now >= expires && canAge) {
            drain(End.RETIRED);
        } else {
            plan(now);
        }
    }

    private void plan(long now) {
        long next = givesUp;
        if (state == State.OPEN) {
            next = Math.min(next, (isEmpty() ? idleSince() : now) + rules.idleTimeout);
            next = expires > now ? Math.min(next, expires) : next;
        }
        if (next < Rules.NEVER) {
            timer.arm(Math.max(0, next - now));
        }
    }

    /**
     * Handles a change in what the server does with packets.
     *
     * @param resets true if it has lost its connections and says so
     */
    void serverChanged(boolean resets) {
        if (state == State.BROKEN || state == State.CLOSED) {
            return;
        }
        timer.arm(0);
        if (state == State.OPENING) {
            return;
        }
        Endpoints.Reach reach = endpoints.reach(server);
        givesUp = reach == Endpoints.Reach.SILENT ? rules.givesUp(usage.heard(row), simulation.now()) : Rules.NEVER;
        if (resets) {
            breakOff(End.RESET);
        } else if (reach == Endpoints.Reach.REFUSES) {
            drain(End.RETIRED);
        }
    }

    /** Returns true if it has carried an attempt; only until it ends. */
    boolean wasUsed() {
        return usage.wasUsed(row);
    }

    private boolean isEmpty() {
        return usage.streams(row) == 0;
    }

    private long idleSince() {
        return Math.max(usage.heard(row), gaveUp);
    }

    /** Handles an attempt that has left no room for another. */
    void filled() {
        pool.withhold(this);
        if (usage.isSpent(row)) {
            drain(End.RETIRED);
        }
    }

    /** Removes an attempt that is given up, which HTTP/1.1 can only do by closing the connection. */
    void giveUp(Job job) {
        gaveUp = simulation.now();
        if (rules.http1) {
            drain(End.RETIRED);
        }
        release(job);
    }

    /** Removes an attempt. */
    void release(Job job) {
        boolean wasFree = usage.isFree(row);
        usage.remove(row, job.row);
        if (state == State.OPEN) {
            if (!wasFree) {
                pool.freed(this);
            }
        } else if (isEmpty()) {
            if (state == State.DRAINING) {
                close(Ended.OK);
            }
            recycle();
        }
    }

    /** Takes no more attempts, and closes once the present ones have ended. */
    void drain(End reason) {
        if (state == State.OPENING) {
            abort(Ended.CANCELLED);
        } else if (state == State.OPEN) {
            leave(reason);
            if (isEmpty()) {
                close(Ended.OK);
                recycle();
            }
        }
    }

    private void leave(End reason) {
        if (usage.isFree(row)) {
            pool.withhold(this);
        }
        state = State.DRAINING;
        pool.ended(this, reason);
        usage.stop(row);
    }

    private void close(Ended how) {
        pool.closed(this);
        endpoints.closed(this, true);
        pool.client.closed(this, how);
    }

    private void breakOff(End reason) {
        endpoints.stats().count(ConnectionStats.Event.BROKEN, simulation.now());
        if (state == State.OPEN) {
            leave(reason);
        }
        end = reason;
        state = State.BROKEN;
        close(Ended.FAILED);
        if (isEmpty()) {
            recycle();
        } else {
            timer.arm(0);
        }
    }

    /** After a reset, the server itself fails the attempts that it held, and answers on their way still arrive. */
    private void failAttempts() {
        Client client = pool.client;
        boolean all = end == End.UNANSWERED;
        for (int place : usage.jobs(row)) {
            Job job = endpoints.job(place);
            // The failure of one attempt may end others, whose rows may be in use again.
            if (usage.carrier(place) == row && (all || job.isLost())) {
                release(job);
                client.owner.broke(job);
            }
        }
    }

    private void recycle() {
        state = State.CLOSED;
        timer.cancel();
        endpoints.recycle(this);
    }
}
