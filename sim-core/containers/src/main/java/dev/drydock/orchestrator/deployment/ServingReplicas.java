package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.machine.Machines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the replicas of a workload that are routed to, answer and can be reached. It must observe the engine before
 * anything that reads the count.
 */
final class ServingReplicas implements ContainerObserver {
    private final Machines machines;
    /** How often each container is in the routes, by its id. Only looked up, never iterated. */
    private final Map<Long, Integer> times = new HashMap<>();

    private List<Container> routed = List.of();
    private int count;
    /** The count is valid while this equals {@link Machines#changes}. */
    private long machineChanges;

    ServingReplicas(Machines machines) {
        this.machines = machines;
    }

    /** Replaces the replicas that are routed to. */
    void routed(List<Container> replicas) {
        List<Container> now = List.copyOf(replicas);
        RouteChange change = RouteChange.between(routed, now);
        routed = now;
        change.removed().forEach(replica -> add(replica, -1));
        change.added().forEach(replica -> add(replica, 1));
    }

    private void add(Container replica, int more) {
        times.merge(replica.id(), more, (before, added) -> before + added == 0 ? null : before + added);
        count += serves(replica) ? more : 0;
    }

    @Override
    public void answers(Container container, boolean now) {
        if (machines.isReachable(container.machine())) {
            count += (now ? 1 : -1) * times.getOrDefault(container.id(), 0);
        }
    }

    private boolean serves(Container replica) {
        return replica.answers() && machines.isReachable(replica.machine());
    }

    int count() {
        if (machineChanges != machines.changes()) {
            machineChanges = machines.changes();
            count = (int) routed.stream().filter(this::serves).count();
        }
        return count;
    }

    /** Returns the count on each machine. */
    int[] onMachines() {
        int[] counts = new int[machines.size()];
        for (Container replica : routed) {
            if (serves(replica)) {
                counts[replica.machine()]++;
            }
        }
        return counts;
    }
}
