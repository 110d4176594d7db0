package dev.drydock.sim.service.connection;

import dev.drydock.engine.server.Condition;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The servers of one service as connections see them, and the objects that all its clients reuse. */
public final class Endpoints {
    final Simulation simulation;
    final Rules rules;
    /** The free connections of each pool, by their rows. */
    final Rings free = new Rings();

    final Usage usage;

    private final SimServers servers;
    private final ConnectionStats stats;
    /** Number of containers at the start; 0 for other servers. */
    private final int replicas;

    private final List<Endpoint> all = new ArrayList<>();
    private final Rows<Connection> connections;
    /** By the row of the job; null until it is first used. */
    private Exchange[] exchanges = {};

    private int serving;
    /** Number of servers that send nothing at all. */
    private int silent;

    /** What a server does with packets. */
    enum Reach {
        ACCEPTS,
        /** It refuses new connections: it is stopping, or its process is gone. */
        REFUSES,
        /** It sends nothing at all. */
        SILENT
    }

    /** One server. */
    private static final class Endpoint {
        /** Those of all clients, also while they are being opened. */
        final Chain<Connection.Entry> connections = new Chain<>();

        Condition condition = Condition.WELL;
        int open;
        boolean unconnected;
        /** Whether its process has ended, and no reset has reached the clients yet. */
        boolean lost;
    }

    /** Starts to follow the servers of a service that has connections. */
    public Endpoints(Simulation simulation, ServiceSpec spec, Window window, SimServers servers) {
        this.simulation = simulation;
        this.rules = new Rules(spec);
        this.usage = new Usage(rules);
        this.servers = servers;
        this.stats = new ConnectionStats(window, rules.mode == ConnectionSpec.Mode.CLIENT);
        this.replicas =
                spec.servers().containers().map(ContainerServers::replicas).orElse(0);
        this.connections = new Rows<>(row -> new Connection(this, row));
        servers.conditions(this::became);
    }

    private void became(int server, Condition next) {
        if (server == all.size()) {
            all.add(new Endpoint());
            serving++;
        }
        Endpoint endpoint = all.get(server);
        Condition before = endpoint.condition;
        endpoint.condition = next;
        serving += (serves(next) ? 1 : 0) - (serves(before) ? 1 : 0);
        silent += (reach(next) == Reach.SILENT ? 1 : 0) - (reach(before) == Reach.SILENT ? 1 : 0);
        recount(endpoint);
        // A machine that has lost its connections resets them as soon as it is back.
        boolean lost = endpoint.lost || next.down();
        boolean resets = lost && !next.unreachable();
        endpoint.lost = lost && !resets;
        if (resets
                || reach(next) != reach(before)
                || next.unreachable() != before.unreachable()
                || next.paused() != before.paused()) {
            for (Connection.Entry entry : endpoint.connections.toList()) {
                entry.connection.serverChanged(resets);
            }
        }
    }

    Reach reach(int server) {
        return reach(all.get(server).condition);
    }

    private Reach reach(Condition condition) {
        if (condition.down() || condition.refuses()) {
            return condition.unreachable() ? Reach.SILENT : Reach.REFUSES;
        }
        // The kernel of a frozen process still answers TCP, which is all that HTTP/1.1 needs to connect and keep alive.
        return condition.cutOff() || (condition.paused() && !rules.http1) ? Reach.SILENT : Reach.ACCEPTS;
    }

    /** Returns true if not even the kernel of a server answers. */
    boolean isDead(int server) {
        return all.get(server).condition.unreachable();
    }

    /** Returns true if a server is able to close a connection, and its client would learn of that. */
    boolean canClose(int server) {
        return reach(server) != Reach.SILENT && !all.get(server).condition.paused();
    }

    /** Notes that an attempt leaves on its connection; returns false if the server closes that before it arrives. */
    public boolean departs(Job job) {
        return (silent == 0 && rules.serverIdleTimeout == Rules.NEVER)
                || connection(usage.carrier(job.row)).departs();
    }

    private static boolean serves(Condition condition) {
        return condition.speaks() && !condition.drained();
    }

    /** Returns the length of the list once the service has started: the declared replicas, or the servers that run. */
    int expected() {
        return replicas > 0 ? replicas : Math.max(1, serving);
    }

    private void recount(Endpoint endpoint) {
        boolean unconnected = endpoint.open == 0 && serves(endpoint.condition);
        if (unconnected != endpoint.unconnected) {
            endpoint.unconnected = unconnected;
            stats.unconnected(unconnected ? 1 : -1, simulation.now());
        }
    }

    /** Returns an unused connection, which is now one of this server's. */
    Connection take(int server) {
        Connection connection = connections.open();
        all.get(server).connections.addLast(connection.atServer);
        return connection;
    }

    /** Counts a connection as open, and gives its server the work of the handshake. */
    void opened(Connection connection) {
        stats.count(ConnectionStats.Event.OPENED, simulation.now());
        countOpen(connection.server, 1);
        if (rules.spec.connectCostNanos() > 0) {
            servers.burden(connection.server, rules.spec.connectCostNanos());
        }
    }

    /** Removes a connection from its server. */
    void closed(Connection connection, boolean wasOpen) {
        all.get(connection.server).connections.remove(connection.atServer);
        if (wasOpen) {
            countOpen(connection.server, -1);
        }
    }

    private void countOpen(int server, int more) {
        stats.open(more, simulation.now());
        all.get(server).open += more;
        recount(all.get(server));
    }

    /** Takes back a closed connection. */
    void recycle(Connection connection) {
        connections.close(connection.row);
    }

    Connection connection(int row) {
        return connections.at(row);
    }

    Job job(int row) {
        return servers.jobs().at(row);
    }

    /** Puts an attempt on a free connection. */
    void carry(int row, Job job) {
        long now = simulation.now();
        usage.add(row, job.row);
        stats.sent(now - usage.opened(row), now);
        if (!usage.isFree(row)) {
            connection(row).filled();
        }
    }

    Exchange exchange(Job job) {
        if (job.row >= exchanges.length) {
            exchanges = Arrays.copyOf(exchanges, 2 * job.row + 16);
        }
        if (exchanges[job.row] == null) {
            exchanges[job.row] = new Exchange(job);
        }
        return exchanges[job.row];
    }

    /** Returns true if an attempt is waiting for a connection. */
    public boolean keepsWaiting(Job job) {
        return exchange(job).pool != null;
    }

    /** Returns how long an attempt that has a connection waited for it. */
    public long waited(Job job) {
        return Math.max(0, exchange(job).connectedAt - job.sentAt());
    }

    /** Returns the number of attempts that have a server, and wait for a connection or are on one. */
    public long attempts() {
        return usage.carried()
                + Arrays.stream(exchanges)
                        .filter(each -> each != null && each.pool != null && each.job.server() >= 0)
                        .count();
    }

    /** Returns the statistics. */
    public ConnectionStats stats() {
        return stats;
    }
}
