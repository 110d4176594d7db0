package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.IdMap;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.service.ServerPool;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The replicas of a workload as servers of one service or queue: their speed, their load, and what their machines do to them. A
 * subclass decides when a container becomes a server. A server number is never reused, so that no policy's state, including a
 * plugin's, carries over from one container to the next.
 */
abstract class ReplicaServers implements Serving.Tenant {
    final Docker engine;
    final ServerPool pool;
    /** By the id of their containers. */
    final IdMap<Server> servers = new IdMap<>();

    private final Machines machines;
    private final ZoneNames zones;
    private final LoadWindow busy = new LoadWindow();
    private final ReplicaCpu cpu;

    /** A container and its server number. */
    static final class Server {
        final Container container;
        final int number;
        /** Only {@link #setUp} changes it. */
        boolean up;

        private Server(Container container, int number) {
            this.container = container;
            this.number = number;
        }
    }

    ReplicaServers(Machines machines, Docker engine, ServerPool pool) {
        this.engine = engine;
        this.machines = machines;
        this.pool = pool;
        this.zones = new ZoneNames(machines.specs());
        this.cpu = new ReplicaCpu(pool.simulation(), machines, engine);
        pool.suppliedBy(cpu);
    }

    /** Makes a container a server that is up. */
    final Server open(Container container) {
        cpu.opened(container);
        MachineSpec machine = machines.spec(container.machine());
        Server server =
                new Server(container, pool.open(machine.speed(), zones.of(machine), engine.controlGroup(container)));
        servers.set(container.id(), server);
        setUp(server, true);
        pool.cut(server.number, machines.isUp(container.machine()) && !machines.isReachable(container.machine()));
        return server;
    }

    /** Notes whether the process of a server is there. */
    final void setUp(Server server, boolean up) {
        if (server.up != up) {
            server.up = up;
            cpu.changed(up ? 1 : -1);
        }
    }

    /** Ends a server whose process has ended. */
    final void end(Server server) {
        setUp(server, false);
        pool.ends(server.number, !machines.isUp(server.container.machine()));
    }

    /** A machine is up again: connections that timed out are refused now. */
    @Override
    public void restored(int machine) {
        for (Server server : servers.values()) {
            if (server.container.machine() == machine && !server.up) {
                pool.ends(server.number, false);
            }
        }
    }

    @Override
    public void cut(int machine, boolean off) {
        for (Server server : servers.values()) {
            if (server.container.machine() == machine) {
                pool.cut(server.number, off);
            }
        }
    }

    /** Samples how busy the threads are. */
    void sample(long now) {
        busy.add(now, busyNanos());
    }

    /** Returns the total time for which threads have been busy. */
    double busyNanos() {
        return pool.busyNanos();
    }

    /** Returns the share of the threads that were busy lately. */
    double busyShare() {
        long up = servers.values().stream().filter(server -> server.up).count();
        return up == 0 ? 0 : Math.min(1, busy.rate() / up / threads());
    }

    /** Returns the number of threads in each replica. */
    int threads() {
        return pool.cores();
    }

    String threadsKey() {
        return "servers.cores";
    }

    /** Returns true if a thread stays busy until the calls of its job are answered. */
    boolean waitsForCalls() {
        return pool.calls().holdsCore();
    }

    /** Names the services for which threads wait; empty if they wait for none. */
    Optional<Term> awaited() {
        List<String> callees =
                pool.calls().calls().stream().map(CallSpec::service).distinct().toList();
        return callees.isEmpty() || !waitsForCalls() ? Optional.empty() : Optional.of(Term.some(callees));
    }

    boolean isUpIn(Container container) {
        Server server = servers.get(container.id());
        return server != null && server.up;
    }

    /** Returns the process in a container if it is frozen now. */
    Optional<Boot> frozenIn(Container container) {
        return Optional.ofNullable(servers.get(container.id()))
                .map(server -> pool.server(server.number).life())
                .filter(life -> life.is(Hold.FROZEN))
                .map(Life::boot);
    }

    /** Returns the frozen processes if no other could serve now; empty if one could, or none is frozen. */
    Optional<List<Boot>> stalled() {
        List<Boot> frozen = new ArrayList<>();
        for (Server server : servers.values()) {
            if (pool.server(server.number).speaks()) {
                return Optional.empty();
            }
            frozenIn(server.container).ifPresent(frozen::add);
        }
        return Optional.of(frozen).filter(all -> !all.isEmpty());
    }

    /** Returns the share of its usual speed that the server in a container has reached; 1 unless it is warming up. */
    double warmth(Container container) {
        if (!isUpIn(container)) {
            return 1;
        }
        SimServer warming = pool.server(servers.get(container.id()).number);
        SpeedChanges changes = warming.spec().changes();
        boolean varies = changes.noise().isPresent() || !changes.drift().isEmpty();
        boolean warms = changes.warmup().isPresent()
                && (!varies || warming.upNanos() < changes.warmup().get().overNanos());
        return warms && warming.rate() > 0 ? Math.min(1, warming.rate() / warming.usual()) : 1;
    }

    /** Returns the number of requests that the server in a container has served or given up. */
    long departed(Container container) {
        Server server = servers.get(container.id());
        return server == null ? 0 : pool.departed(server.number);
    }

    static boolean isGone(Container container) {
        return container.state() == Container.State.GONE;
    }
}
