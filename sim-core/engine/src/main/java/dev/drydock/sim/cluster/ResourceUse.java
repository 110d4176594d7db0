package dev.drydock.sim.cluster;

import dev.drydock.record.course.Cost;
import dev.drydock.sim.network.Traffic;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.node.SimNode;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the resources that a simulated cluster has used. */
final class ResourceUse {
    private ResourceUse() {}

    /** Returns the resources that all groups have used so far. */
    static Cost of(Store<?, ?> store) {
        SortedMap<String, Cost.OfType> byType = new TreeMap<>();
        long messages = 0;
        long bytes = 0;
        long overtaking = 0;
        long outOfOrder = 0;
        long syncs = 0;
        long journal = 0;
        long checkpoints = 0;
        for (Cluster<?, ?> group : store.groups) {
            Traffic traffic = group.network.traffic();
            messages += traffic.messages();
            bytes += traffic.bytes();
            overtaking += traffic.overtaking();
            outOfOrder += traffic.outOfOrder();
            traffic.byType()
                    .forEach((type, more) -> byType.merge(
                            type, more, (a, b) -> new Cost.OfType(a.messages() + b.messages(), a.bytes() + b.bytes())));
            for (SimNode<?, ?> node : group.nodes) {
                syncs += node.disk().syncs();
                journal += node.disk().journalBytes();
                checkpoints += node.disk().checkpointBytes();
            }
        }
        if (store.shards != null && !store.spec.disk().instant()) {
            // One sync of a machine may cover many replicas.
            syncs = store.shards.machines.stream()
                    .mapToLong(SharedMachine::diskSyncs)
                    .sum();
        }
        return new Cost(messages, bytes, byType, syncs, journal, checkpoints, overtaking, outOfOrder);
    }
}
