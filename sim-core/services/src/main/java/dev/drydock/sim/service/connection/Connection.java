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
    /** How long {@code pick_first} of grpc-go waits for an address before it also tries the next (Happy Eyeballs). */
    private static final long NEXT_ADDRESS_NANOS = 250_000_000L;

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
    /** When the client stops waiting for it to open. */
    private long deadline;
    /** When an attempt on it was last given up. */
    private long gaveUp;

    private long expires;
    /** Null unless its server is silent. */
    private Silence silence;
    /** Why it broke; null if it has not. */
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
        /** It has reached a limit, its server stops or finds it idle, or an attempt on HTTP/1.1 was given up. */
        RETIRED,
        IDLE,
        /** The client no longer uses its server. */
        DROPPED,
        /** The server has lost it. */
        RESET,
        /** A ping got no answer, or TCP has given up retransmitting. */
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
        deadline = begun + in.connectTimeout();
        silence = null;
        end = null;
        timer.arm(Math.min(nanos, deadline - begun));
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
        boolean skipped = endpoints.reach(server) == Endpoints.Reach.SILENT && pool.client.hasOtherAddress();
        long timeout = skipped ? Math.min(deadline, begun + NEXT_ADDRESS_NANOS) : deadline;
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
        long idle = state == State.OPEN ? now - idleSince(now) : 0;
        if (silence != null && silence.givesUp(now)) {
            breakOff(End.UNANSWERED);
        } else if (idle >= rules.idleTimeout) {
            drain(End.IDLE);
        } else if (idle >= rules.serverIdleTimeout && serverCloses()) {
            drain(End.RETIRED);
        } else if (state == State.OPEN && now >= expires && canAge) {
            drain(End.RETIRED);
        } else {
            plan(now);
        }
    }

    private void plan(long now) {
        long next = silence == null ? Rules.NEVER : silence.next(!isEmpty(), now);
        if (state == State.OPEN) {
            next = Math.min(next, idleSince(now) + rules.idleTimeout);
            long closes = idleSince(now) + rules.serverIdleTimeout;
            next = Math.min(next, closes > now ? closes : now + rules.serverIdleTimeout);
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
        if (reach == Endpoints.Reach.SILENT) {
            fallsSilent();
        } else {
            silence = null;
        }
        if (resets) {
            breakOff(End.RESET);
        } else if (reach == Endpoints.Reach.REFUSES) {
            drain(End.RETIRED);
        }
    }

    private void fallsSilent() {
        if (silence == null) {
            silence = new Silence(rules, usage.heard(row), !isEmpty(), simulation.now());
        }
        silence.dead(endpoints.isDead(server));
        for (int place : usage.jobs(row)) {
            Job job = endpoints.job(place);
            if (job.arrived < job.sentAt()) {
                sends();
            }
        }
    }

    private void sends() {
        if (silence != null && state != State.BROKEN) {
            silence.sends(simulation.now());
            timer.arm(0);
        }
    }

    /** A server of HTTP/1.1 only starts to time a connection after its first answer. */
    private boolean serverCloses() {
        return endpoints.canClose(server) && (!rules.http1 || wasUsed());
    }

    /**
     * Notes that an attempt leaves; returns false if the server closes the connection before it arrives. The server has
     * been idle since its last answer left, so that happens to attempts of the last round trip. HTTP/2 announces the close
     * with GOAWAY, and loses nothing.
     */
    boolean departs() {
        sends();
        long heard = usage.heard(row);
        if (!rules.http1 || rules.serverIdleTimeout == Rules.NEVER || heard == usage.opened(row) || !serverCloses()) {
            return true;
        }
        long roundTrip = pool.client.roundTrip(server);
        if (roundTrip == 0 || simulation.now() + roundTrip - heard <= rules.serverIdleTimeout) {
            return true;
        }
        broke(End.RETIRED);
        drain(End.RETIRED);
        return false;
    }

    /** Returns true if it has carried an attempt; only until it ends. */
    boolean wasUsed() {
        return usage.wasUsed(row);
    }

    private boolean isEmpty() {
        return usage.streams(row) == 0;
    }

    /** Returns when its last attempt ended; now if it has one. */
    long idleSince(long now) {
        return state == State.OPENING ? 0 : isEmpty() ? Math.max(usage.heard(row), gaveUp) : now;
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
        sends();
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

    private void broke(End reason) {
        if (end == null) {
            endpoints.stats().count(ConnectionStats.Event.BROKEN, simulation.now());
        }
        end = reason;
    }

    private void breakOff(End reason) {
        broke(reason);
        if (state == State.OPEN) {
            leave(reason);
        }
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
