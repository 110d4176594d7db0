package dev.drydock.sim.service.connection;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.ServiceWitness.Errand;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.sim.service.server.Job;
import java.util.function.IntPredicate;

/** Connections that are interchangeable for a client, and the attempts that wait for one, in order of arrival. */
final class Pool {
    /** Longer than the first two pauses. */
    private static final long LONG_PAUSE_NANOS = 2_000_000_000L;

    final Client client;
    /** The server of all its connections; {@link Dispatcher#LATER} if each has its own. */
    final int server;

    private final Rules rules;
    private final Endpoints endpoints;
    private final Chain<Exchange> waiting = new Chain<>();
    /** Those that count towards its size: being opened, open, or finishing their last request of HTTP/1.1. */
    private final Chain<Connection.Entry> members = new Chain<>();

    private final Backoff backoff;
    private final Timer timer;
    /** Its free connections in {@link Endpoints#free}; the next one to be used is first. */
    private int free = Rings.EMPTY;

    private int freeCount;
    private int waitingCount;
    private int size;
    private int opening;
    /** With HTTP/1.1, the first waiting attempt for which no connection is being opened; null if there is none. */
    private Exchange unserved;
    /** True if the timer fires at this instant. */
    private boolean woken;
    /** True if it is to be filled, even if no attempt waits. */
    private boolean wanted;
    /** True if it keeps connecting until it succeeds. */
    private boolean insists;
    /** True if it keeps no connection that waiting attempts do not need. */
    private boolean retired;

    private long pausesUntil;
    /** The last pause of a gRPC client that has failed to connect; 0 once it has succeeded. */
    private long pause;

    Pool(Client client, int server) {
        this.client = client;
        this.server = server;
        this.rules = client.rules;
        this.endpoints = client.endpoints;
        this.backoff = new Backoff(Rules.limited(rules.spec.maxBackoffNanos()));
        this.timer = client.simulation.timer(this::work);
    }

    /** Returns the row of the connection that an attempt would get at once; {@link Usage#NONE} if it would wait. */
    int next() {
        return waitingCount == 0 && freeCount > 0 ? free : Usage.NONE;
    }

    /** Returns true if a connection is open, even if it is full. */
    boolean isReady() {
        return size > opening;
    }

    /** Returns true if a gRPC client has failed to connect, and has no connection; also while it tries again. */
    boolean failsFast() {
        return pause > 0 && !isReady();
    }

    /** Returns true if it fails fast, and the pauses have grown. */
    boolean pausesLong() {
        return failsFast() && pause > LONG_PAUSE_NANOS;
    }

    /** Returns how long the next attempt to connect may take. */
    long connectTimeout() {
        return rules.channel ? Math.max(rules.connectTimeout, backoff.mean()) : rules.connectTimeout;
    }

    /** Returns when its last attempt ended; now if it has one. */
    long idleSince() {
        long now = client.simulation.now();
        long since = waitingCount > 0 ? now : 0;
        for (Connection.Entry member = members.first(); member != null; member = member.next) {
            since = Math.max(since, member.connection.idleSince(now));
        }
        return since;
    }

    /** Forgets its failures to connect, so that it may try again at once. */
    void forgive() {
        pausesUntil = 0;
        pause = 0;
        backoff.reset();
    }

    private boolean pauses() {
        return client.simulation.now() < pausesUntil;
    }

    /** Sends an attempt, or lets it wait. */
    void send(Job job) {
        int row = next();
        boolean fills = rules.channel && size < rules.size;
        if (fills) {
            fill();
        }
        if (row != Usage.NONE) {
            if (size == 1 && !fills) {
                client.shortcut(server, row);
            }
            carry(row, job);
            client.owner.transmit(job);
            return;
        }
        Exchange exchange = endpoints.exchange(job);
        exchange.pool = this;
        waiting.addLast(exchange);
        waitingCount++;
        unserved = unserved == null ? exchange : unserved;
        endpoints.stats().waits(client.simulation.now());
        client.owner.waits(exchange.job);
        if (size < rules.size) {
            wake();
        }
    }

    /** Removes a waiting attempt. A connection that is being opened for it will serve another. */
    void remove(Exchange exchange) {
        if (exchange.equals(unserved)) {
            unserved = exchange.next;
        }
        if (exchange.opening != null) {
            exchange.opening.openedFor = null;
            exchange.opening = null;
        }
        waiting.remove(exchange);
        waitingCount--;
        exchange.pool = null;
        endpoints.stats().waited(exchange.job.sentAt(), client.simulation.now());
        if (retired) {
            wake();
        }
    }

    /** Returns the server that keeps an attempt waiting; {@link Policy#NOBODY} if no single one does. */
    int awaitedBy(Exchange exchange) {
        if (exchange.opening != null) {
            return exchange.opening.server;
        }
        return size == 1 || (opening > 0 && !isReady()) ? members.last().connection.server : Policy.NOBODY;
    }

    /** Starts to open connections without a waiting attempt; returns false if it is doing so already, or may not. */
    boolean fill() {
        boolean starts = !wanted && opening == 0 && !pauses();
        if (starts) {
            wanted = true;
            wake();
        }
        return starts;
    }

    /** Keeps connecting, with backoff, until a connection is open. */
    void insist() {
        insists = !retired;
        wake();
    }

    /** Closes all connections once no attempt waits, or stops doing so. */
    void retire(boolean is) {
        if (is && !retired) {
            insists = false;
            wanted = false;
            forgive();
            wake();
        }
        retired = is;
    }

    /** Drains all connections, and forgets its failures. */
    void restart() {
        drop(any -> true);
        unserved = waiting.first();
        insists = false;
        forgive();
    }

    /** Drains the connections to some servers. */
    void drop(IntPredicate servers) {
        for (Connection.Entry member : members.toList()) {
            if (servers.test(member.connection.server)) {
                member.connection.drain(Connection.End.DROPPED);
            }
        }
    }

    private void wake() {
        if (!woken) {
            woken = true;
            timer.arm(0);
        }
    }

    private void work() {
        woken = false;
        for (int left = waitingCount; left > 0 && waitingCount > 0 && freeCount > 0; left--) {
            hand(waiting.first(), endpoints.connection(free));
        }
        if (waitingCount > 0 && freeCount > 0) {
            wake();
        }
        while (waitingCount == 0 && freeCount > rules.maxIdle) {
            endpoints.connection(endpoints.free.previous(free)).drain(Connection.End.IDLE);
        }
        if (retired && waitingCount == 0) {
            drop(any -> true);
        } else {
            grow();
        }
        wanted = false;
        if (failsFast()) {
            fail(waitingCount, server);
        }
        if (insists && pauses() && !woken) {
            timer.arm(pausesUntil - client.simulation.now());
        }
    }

    private void hand(Exchange exchange, Connection connection) {
        exchange.connectedAt = client.simulation.now();
        remove(exchange);
        carry(connection.row, exchange.job);
        client.owner.connected(exchange.job, connection.server, connection.why);
    }

    private void grow() {
        while (size < rules.size && !pauses() && (wanted || insists || lacksConnections())) {
            Exchange cause = rules.http1 ? unserved : waiting.first();
            int to = client.choose(this, cause);
            if (to == Policy.NOBODY) {
                failed(to, rules.http1 ? cause : null);
                return;
            }
            Connection connection = client.open(this, to);
            members.addLast(connection.inPool);
            size++;
            opening++;
            if (rules.http1) {
                connection.openedFor = cause;
                cause.opening = connection;
                unserved = cause.next;
            }
        }
    }

    private boolean lacksConnections() {
        return rules.http1 ? unserved != null : freeCount == 0 && excess() > 0;
    }

    /** Returns the number of waiting attempts for which the connections being opened have no room. */
    private int excess() {
        return (int) Math.max(0, waitingCount - (long) opening * Math.min(rules.streams, rules.maxRequests));
    }

    /** Handles a connection that has been opened. */
    void opened(Connection connection) {
        opening--;
        insists = false;
        forgive();
        offer(connection);
        wake();
        client.opened(this);
        if (connection.openedFor != null) {
            hand(connection.openedFor, connection);
        }
    }

    /** Removes a connection that will not be opened. */
    void aborted(Connection connection) {
        opening--;
        dismiss(connection);
        if (connection.openedFor != null) {
            connection.openedFor.opening = null;
            connection.openedFor = null;
        }
        wake();
    }

    /**
     * Handles a failure to connect.
     *
     * @param at the server; {@link Policy#NOBODY} if there was none
     * @param cause the attempt for which an HTTP/1.1 connection was being opened; null if there is none
     */
    void failed(int at, Exchange cause) {
        long now = client.simulation.now();
        endpoints.stats().count(ConnectionStats.Event.FAILED, now);
        client.owner.errand(Errand.FAILED_CONNECT);
        wake();
        if (client.failed(this, at)) {
            return;
        }
        if (rules.channel && !pauses()) {
            pause = backoff.next(client.random);
            pausesUntil = now + pause;
        }
        if (cause != null) {
            remove(cause);
            client.owner.refused(cause.job, at);
        } else if (rules.channel ? size == 0 : !rules.http1) {
            fail(excess(), at);
        }
    }

    /** Fails the first attempts; their retries queue behind them. */
    private void fail(int count, int at) {
        for (int left = count; left > 0 && waitingCount > 0; left--) {
            Exchange exchange = waiting.first();
            remove(exchange);
            client.owner.refused(exchange.job, at);
        }
    }

    private void carry(int row, Job job) {
        if (rules.inTurn && row == free) {
            free = endpoints.free.next(free);
        }
        endpoints.carry(row, job);
    }

    /** Handles a full connection that can take an attempt again. */
    void freed(Connection connection) {
        offer(connection);
        if (waitingCount > 0 || freeCount > rules.maxIdle) {
            wake();
        }
    }

    private void offer(Connection connection) {
        client.shortcut(server, Usage.NONE);
        int longer = endpoints.free.add(free, connection.row);
        free = rules.inTurn ? longer : connection.row;
        freeCount++;
    }

    /** Handles a free connection that can take no further attempt. */
    void withhold(Connection connection) {
        client.shortcut(server, Usage.NONE);
        free = endpoints.free.remove(free, connection.row);
        freeCount--;
    }

    private void dismiss(Connection connection) {
        members.remove(connection.inPool);
        size--;
    }

    /** Handles an open connection that takes no more attempts. One that carries many may be replaced at once. */
    void ended(Connection connection, Connection.End end) {
        if (!rules.http1) {
            dismiss(connection);
        }
        client.ended(this, connection, end);
        if (waitingCount > 0) {
            wake();
        }
    }

    /** Handles a connection that has ended, and is now closed. */
    void closed(Connection connection) {
        if (rules.http1) {
            dismiss(connection);
            if (waitingCount > 0) {
                wake();
            }
        }
    }
}
