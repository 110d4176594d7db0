package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.service.ServerPool;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicas of a workload as servers of a service. A container becomes a server when requests are first routed to
 * it; then the server follows the container's state: up, closing, hanging, dead, or cut off. A server number is never
 * reused, so that no policy's state, including a plugin's, carries over from one container to the next.
 */
final class ServedReplicas implements Serving.Tenant {
    private static final double MILLIS = 1_000;

    private final Machines machines;
    private final ServerPool pool;
    private final ZoneNames zones;
    private final SortedMap<Long, Server> servers = new TreeMap<>();

    /** A container and its server number. */
    private static final class Server {
        private final Container container;
        private final int number;
        private final LoadWindow window = new LoadWindow();
        private boolean up = true;
        private boolean routed;

        Server(Container container, int number) {
            this.container = container;
            this.number = number;
        }
    }

    ServedReplicas(Machines machines, ServerPool pool) {
        this.machines = machines;
        this.pool = pool;
        this.zones = new ZoneNames(machines.specs());
    }

    /** Routes requests to these replicas only. */
    @Override
    public void routed(List<Container> replicas) {
        servers.values().forEach(server -> server.routed = false);
        int[] numbers = new int[replicas.size()];
        for (int i = 0; i < numbers.length; i++) {
            Server server = server(replicas.get(i));
            server.routed = true;
            numbers[i] = server.number;
        }
        Arrays.sort(numbers);
        pool.list(numbers);
        servers.values().removeIf(server -> !server.routed && isGone(server.container));
    }

    private Server server(Container container) {
        Server known = servers.get(container.id());
        if (known != null) {
            return known;
        }
        MachineSpec machine = machines.spec(container.machine());
        Server server = new Server(container, pool.open(speed(container), zones.of(machine)));
        servers.put(container.id(), server);
        pool.cut(server.number, machines.isUp(container.machine()) && !machines.isReachable(container.machine()));
        if (container.state() == Container.State.STOPPING) {
            pool.closes(server.number);
        } else if (!container.answers()) {
            // The process has ended already, or does not listen yet.
            ended(server);
        }
        return server;
    }

    /** Updates the server when its container starts or stops answering. */
    @Override
    public void answers(Container container, boolean now) {
        Server server = servers.get(container.id());
        if (server == null) {
            return;
        }
        if (now) {
            server.up = true;
            pool.starts(server.number);
        } else if (container.state() == Container.State.RUNNING) {
            pool.hangs(server.number, server.up);
        }
    }

    /** Closes the server of a container that is being stopped. */
    @Override
    public void ends(Container container) {
        Server server = servers.get(container.id());
        if (server != null && server.up) {
            pool.closes(server.number);
        }
    }

    /** Ends the server of a container whose process has ended. */
    @Override
    public void ended(Container container) {
        Server server = servers.get(container.id());
        if (server != null) {
            ended(server);
            if (!server.routed && isGone(container)) {
                servers.remove(container.id());
            }
        }
    }

    private void ended(Server server) {
        server.up = false;
        pool.ends(server.number, !machines.isUp(server.container.machine()));
    }

    @Override
    public void cpuChanged(Container container) {
        Server server = servers.get(container.id());
        if (server != null) {
            pool.speed(server.number, speed(container));
        }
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

    /** Returns the queue that checks of a container wait in; empty if no requests reach it, as on a machine that is cut off. */
    Optional<Queue> queue(Container container) {
        return Optional.ofNullable(servers.get(container.id()))
                .filter(server -> pool.answers(server.number))
                .map(server -> new Queue(pool, server.number));
    }

    /** The queue of one server. */
    record Queue(ServerPool pool, int server) {}

    /** Samples the load of each server. */
    void sample(long now) {
        for (Server server : servers.values()) {
            server.window.add(now, pool.busyNanos(server.number), pool.departed(server.number));
        }
    }

    /** Returns the container's recent processor use in thousandths of a core, without its idle use. */
    double cpuMillis(Container container) {
        Server server = servers.get(container.id());
        return server == null ? 0 : server.window.busyCores() * perCore(container) * MILLIS;
    }

    double requestsPerSecond(Container container) {
        Server server = servers.get(container.id());
        return server == null ? 0 : server.window.requestsPerSecond();
    }

    /** Returns the speed of each of its cores relative to a core of speed 1. A request uses only one core. */
    private double speed(Container container) {
        return perCore(container) * machines.spec(container.machine()).speed();
    }

    /** Returns the share of a machine's core that each of its cores may use. */
    private double perCore(Container container) {
        return ContainerBindings.perCore(container.cpuMillis(), pool.cores());
    }

    private static boolean isGone(Container container) {
        return container.state() == Container.State.GONE;
    }
}
