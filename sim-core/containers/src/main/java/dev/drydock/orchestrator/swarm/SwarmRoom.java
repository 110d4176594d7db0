package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.placement.UpdateRoom;
import dev.drydock.orchestrator.swarm.SwarmPlacement.Batch;
import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.orchestrator.swarm.scheduling.TaskGroup;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Asks Swarm's scheduler which further tasks fit beside those of a layout. */
record SwarmRoom(Batch batch, Map<String, TaskGroup> groups, List<String> replicated) implements UpdateRoom {
    @Override
    public Optional<String> refusal(WorkloadSpec service) {
        return batch.refusal(groups.get(service.name()), service, node -> node.active(service.name()) > 0);
    }

    @Override
    public Optional<PendingReason> pending(WorkloadSpec service) {
        TaskGroup group = groups.get(service.name());
        Predicate<NodeInfo> waits = node ->
                node.active(service.name()) == 0 && group.constraints().stream().allMatch(each -> each.holds(node));
        Optional<String> certain = batch.refusal(certain(group, group.reservations()), service, waits);
        boolean lacksRoom = certain.isPresent()
                && batch.refusal(certain(group, Resources.NONE), service, waits).isEmpty();
        return certain.or(() -> batch.refusal(group, service, waits))
                .map(why -> new PendingReason(why, lacksRoom, certain.isEmpty()));
    }

    @Override
    public int unplaceable(List<Integer> lost) {
        List<NodeInfo> closed = lost.stream().map(batch.nodes::get).toList();
        closed.forEach(node -> node.open(false));
        Map<Long, Integer> moved = new TreeMap<>();
        int unplaceable = 0;
        for (String service : replicated) {
            int left = closed.stream().mapToInt(node -> node.active(service)).sum();
            // A task may get its node only in a later batch.
            for (int before = 0; left > 0 && left != before; ) {
                before = left;
                left = batch.assign(groups.get(service), left, moved::put);
            }
            unplaceable += left;
        }
        moved.forEach((task, node) -> batch.nodes.get(node).remove(task));
        closed.forEach(node -> node.open(true));
        return unplaceable;
    }

    /** Leaves out the rules about what the model only assumes of a node. */
    private static TaskGroup certain(TaskGroup group, Resources reservations) {
        return new TaskGroup(
                group.service(),
                group.version(),
                reservations,
                group.constraints().stream()
                        .filter(each -> !each.isOnAssumedValue())
                        .toList(),
                group.preferences(),
                group.maxReplicas(),
                group.hostPorts(),
                List.of());
    }
}
