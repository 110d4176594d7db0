package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.Course;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Shared dependencies of the components of a leading manager.
 *
 * @param timers timers of this leader, cancelled when it is deposed
 * @param machines the scheduler's information about each node, by number
 */
record Managers(ClusterState state, Timers timers, SwarmSpec spec, Course course, List<NodeInfo> machines) {

    /** Returns the machines of a swarm; the first ones are managers. */
    static List<NodeInfo> machines(List<MachineSpec> specs, int managers) {
        return IntStream.range(0, specs.size())
                .mapToObj(i -> new NodeInfo(i, specs.get(i), i < managers))
                .toList();
    }

    /** True if the constraints of a service allow a node. */
    boolean admits(SwarmService service, int node) {
        return service.spec.task().constraints().stream().allMatch(each -> each.holds(machines.get(node)));
    }

    /**
     * True if a task must be replaced to match its service. If only the placement has changed, tasks stay on nodes that
     * still meet the constraints (swarmkit, {@code orchestrator.IsTaskDirty}).
     */
    boolean isDirty(SwarmService service, SwarmTask task) {
        TaskSpec wanted = service.spec.task();
        if (task.version == service.version || task.spec.equals(wanted)) {
            return false;
        }
        boolean stays = task.node >= 0 && admits(service, task.node);
        return !(stays && task.spec.differsInPlacementOnly(wanted));
    }
}
