package dev.drydock.sim.workload;

import dev.drydock.record.NodeNaming;
import dev.drydock.record.cause.GroupKind;
import java.util.List;

/**
 * What causes call the nodes of a group: their own names, or those of their machines if the group is a shard.
 *
 * @param machines of each node; empty without shards
 */
public record NodeNames(List<String> machines, NodeNaming own) {

    String of(int node) {
        return machines.isEmpty() ? own.of(node + 1) : machines.get(node);
    }

    /** Returns the detail that takes such names. */
    GroupKind where() {
        return machines.isEmpty() ? GroupKind.ON_NODES : GroupKind.ON_MACHINES;
    }
}
