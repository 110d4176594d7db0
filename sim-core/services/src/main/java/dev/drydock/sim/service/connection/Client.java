package dev.drydock.sim.service.connection;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.balance.ServiceWitness.Errand;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import java.util.List;

/** The connections of one balancer. */
public abstract sealed class Client permits SharedPool, PoolPerServer {
    /** Servers that are listed within this time of the first one start together with it. */
    private static final long START_NANOS = 15_000_000_000L;

    final Endpoints endpoints;
    final Simulation simulation;
    final Rules rules;
    final Owner owner;
    final Roster roster;
    final RandomStream random;
    /** Null if it always has the current list. */
    private NameCache names;
    /** When the list first had a server; -1 until then. */
    private long firstListed = -1;
    /** True until the list is complete for the first time, or loses a server, or the start is over. */
    private boolean starting = true;

    private int listed;

    /** Fires when a gRPC client may have become idle; null until its first request. */
    private Timer idleTimer;

    private long lastPicked;
    /** True while a gRPC client is idle, as it is until its first request. */
    private boolean asleep;

    /** The balancer. */
    public interface Owner {
        /** Returns its servers. */
        Roster roster();

        /** Returns its policy. */
        Policy policy();

        /** Lets the policy choose a server for the next attempt of the request with this number. */
        int choose(int request);

        /** Lets the policy choose a server for a connection. */
        int choose(Request connection);

        /** Returns true if a person watches its choices. */
        boolean isWatched();

        /** Returns the reason for sending attempts on the connection just chosen; null if no person watches. */
        String reason();

        /** Replaces the reason for the current choice, if a person watches. */
        void explain(String why);

        /** Tells a witness, if there is one. */
        void errand(Errand what);

        /** Returns the one-way delay to a server; null for none. */
        Distribution latency(int server);

        /** Sends an attempt that has found a free connection. */
        void transmit(Job job);

        /** Notes that an attempt waits for a connection. */
        void waits(Job job);

        /** Sends an attempt that has waited, on a connection that leads to this server for this reason. */
        void connected(Job job, int server, String why);

        /** Fails an attempt that has waited, because no connection could be opened; the server is negative for none. */
        void refused(Job job, int server);

        /** Fails an attempt whose connection has broken. */
        void broke(Job job);
    }

    Client(Endpoints endpoints, Owner owner, RandomStream random) {
        this.endpoints = endpoints;
        this.simulation = endpoints.simulation;
        this.rules = endpoints.rules;
        this.owner = owner;
        this.roster = owner.roster();
        this.random = random;
        this.asleep = rules.channel;
    }

    /** Creates the client of one balancer, without any connection. */
    public static Client of(BalancerSpec spec, Endpoints endpoints, Owner owner, RandomStream random) {
        return endpoints.rules.spec.choosesPerConnection(spec.policy())
                ? new SharedPool(endpoints, owner, random)
                : new PoolPerServer(endpoints, owner, random, spec.policy().weights() == Policy.Weights.CONFIGURED);
    }

    /** Starts it, before the balancer gets its first list. */
    public final void start() {
        roster.cacheListsIn(this::listed);
        if (resolves()) {
            names = new NameCache(this);
            names.start();
        }
    }

    /**
     * In a trial, clients and servers start together, which they rarely do in production. So that a client does not stay
     * with whichever server was ready first, it starts afresh once all are listed. A server that comes much later is a new one.
     */
    private void listed(int[] servers) {
        firstListed = firstListed < 0 && servers.length > 0 ? simulation.now() : firstListed;
        starting &= firstListed < 0 || simulation.now() - firstListed <= START_NANOS;
        // Faults at time 0 come after the first list.
        boolean complete = (starting || simulation.now() == 0) && servers.length >= endpoints.expected();
        starting &= !complete && servers.length >= listed;
        listed = servers.length;
        if (names == null) {
            roster.adopt(servers);
        } else {
            names.listed(servers, complete);
        }
        if (complete) {
            restart();
        }
    }

    /** Forgets the choices that it made while the list was incomplete. */
    void restart() {}

    /**
     * Returns the server of a request's next attempt: {@link Policy#NOBODY} if there is none, {@link Dispatcher#LATER} if
     * its connection will decide.
     */
    public final int pick(int request) {
        lastPicked = simulation.now();
        if (asleep) {
            wakeUp();
        }
        return route(request);
    }

    /** Does the choosing for {@link #pick}. */
    abstract int route(int request);

    private void wakeUp() {
        asleep = false;
        if (idleTimer == null) {
            idleTimer = simulation.timer(this::checkIdle);
        } else if (names != null) {
            names.lookUp();
        }
        idleTimer.arm(rules.channelIdleTimeout);
    }

    /** An idle gRPC client drops its connections and what it knows of failures, and looks up addresses when it wakes. */
    private void checkIdle() {
        long since = lastPicked;
        for (Pool pool : pools()) {
            since = Math.max(since, pool.idleSince());
        }
        long left = since + rules.channelIdleTimeout - simulation.now();
        if (left > 0) {
            idleTimer.arm(left);
        } else {
            asleep = true;
            pools().forEach(Pool::restart);
            roster.allReachable();
        }
    }

    /** Returns the pools that it has. */
    abstract List<Pool> pools();

    /** Returns true if it keeps away from a server because a pause between attempts to connect has grown long. */
    public abstract boolean backsOff(int server);

    /** Returns true if it would try another address while it waits for a connection to open. */
    boolean hasOtherAddress() {
        return false;
    }

    /** Handles a change of the servers that may be chosen. */
    public abstract void servers(Servers among);

    /** Returns the pool for attempts that {@link #pick} has sent to this server. */
    abstract Pool pool(int server);

    /**
     * Returns the server of a pool's next connection; {@link Policy#NOBODY} if there is none.
     *
     * @param cause an attempt that waits for it; null if none does
     */
    abstract int choose(Pool pool, Exchange cause);

    /** Handles a look-up of the addresses, which may have found new ones. */
    abstract void resolved(boolean anyNew);

    /** Handles a connection of this pool that has been opened. */
    abstract void opened(Pool pool);

    /** Handles a failure to connect; returns true if attempts keep waiting, because another server is tried at once. */
    abstract boolean failed(Pool pool, int server);

    /** Handles an open connection that takes no more attempts. */
    abstract void ended(Pool pool, Connection connection, Connection.End end);

    /** Handles the end of a connection, whether or not it was ever open. */
    void closed(Connection connection, Ended how) {}

    /** Starts to open a connection. */
    Connection open(Pool pool, int server) {
        Connection connection = endpoints.take(server);
        connection.open(pool, server, handshake(server));
        return connection;
    }

    private long handshake(int server) {
        if (rules.spec.connect().isPresent()) {
            return rules.spec.connect().get().sample(random);
        }
        return roundTrip(server);
    }

    /** Draws the time to a server and back. */
    final long roundTrip(int server) {
        Distribution latency = owner.latency(server);
        return latency == null ? 0 : latency.sample(random) + latency.sample(random);
    }

    /** Returns true if it looks up addresses itself. */
    final boolean resolves() {
        return rules.mode == ConnectionSpec.Mode.CLIENT;
    }

    /** Asks for another look-up, if it looks up addresses itself. */
    final void refresh() {
        if (names != null) {
            names.refresh();
        }
    }

    /** Returns the row of a connection that attempts to a server may take without their pool, or {@link Usage#NONE}. */
    int shortcut(int server) {
        return Usage.NONE;
    }

    /** Sets the {@link #shortcut(int)} for the server of a pool. */
    void shortcut(int server, int row) {}

    /** Sends the attempt that was picked last, or lets it wait. */
    public final void send(Job job) {
        endpoints.stats().attempted(simulation.now());
        int row = shortcut(job.server());
        if (row == Usage.NONE) {
            pool(job.server()).send(job);
        } else {
            endpoints.carry(row, job);
            owner.transmit(job);
        }
    }

    /** Frees the connection of an attempt whose answer has arrived, if it has one. */
    public final void answered(Job job) {
        Usage usage = endpoints.usage;
        int row = usage.carrier(job.row);
        if (row == Usage.NONE) {
            return;
        }
        usage.heard(row, simulation.now());
        if (usage.isFree(row)) {
            usage.remove(row, job.row);
        } else {
            endpoints.connection(row).release(job);
        }
    }

    /** Returns the server that keeps an attempt waiting; {@link Policy#NOBODY} if no single one does. */
    public final int awaitedBy(Job job) {
        Exchange exchange = endpoints.exchange(job);
        return exchange.pool == null ? Policy.NOBODY : exchange.pool.awaitedBy(exchange);
    }

    /** Drops an attempt that is given up; returns true if it was still waiting, so that no server knows of it. */
    public final boolean withdraw(Job job) {
        int row = endpoints.usage.carrier(job.row);
        if (row != Usage.NONE) {
            endpoints.connection(row).giveUp(job);
            return false;
        }
        Exchange exchange = endpoints.exchange(job);
        boolean waits = exchange.pool != null;
        if (waits) {
            exchange.pool.remove(exchange);
        }
        return waits;
    }
}
