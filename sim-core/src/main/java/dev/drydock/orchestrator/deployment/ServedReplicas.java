package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.service.ServerPool;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The replicas of a workload as servers behind balancers. A container becomes a server when requests are first routed to
 * it; then the server follows the container's state: up, closing, hanging, dead, or cut off.
 */
final class ServedReplicas extends ReplicaServers {
    /** Numbers of the servers to which requests are routed, ascending. */
    private int[] routed = {};

    ServedReplicas(Machines machines, ServerPool pool) {
        super(machines, pool);
    }

    /** Routes requests to these replicas only. */
    @Override
    public void routed(List<Container> replicas) {
        int[] numbers = new int[replicas.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = server(replicas.get(i)).number;
        }
        Arrays.sort(numbers);
        routed = numbers;
        pool.list(numbers);
        servers.values().removeIf(this::isForgotten);
    }

    private boolean isForgotten(Server server) {
        return isGone(server.container) && Arrays.binarySearch(routed, server.number) < 0;
    }

    private Server server(Container container) {
        Server known = servers.get(container.id());
        if (known != null) {
            return known;
        }
        Server server = open(container);
        if (container.state() == Container.State.STOPPING) {
            pool.closes(server.number);
        } else if (!container.answers()) {
            // The process has ended already, or does not listen yet.
            end(server);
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
            end(server);
            if (isForgotten(server)) {
                servers.remove(container.id());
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
}
