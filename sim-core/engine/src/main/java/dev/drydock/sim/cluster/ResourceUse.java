package dev.drydock.sim.cluster;

import dev.drydock.record.course.Cost;
import dev.drydock.sim.network.Traffic;
import dev.drydock.sim.node.SimNode;

/** Reads the resources that a simulated cluster has used. */
final class ResourceUse {
    private ResourceUse() {}

    /** Returns the resources used so far. */
    static Cost of(Cluster<?, ?> cluster) {
        Traffic traffic = cluster.network.traffic();
        long syncs = 0;
        long journal = 0;
        long checkpoints = 0;
        for (SimNode<?, ?> node : cluster.nodes) {
            syncs += node.disk().syncs();
            journal += node.disk().journalBytes();
            checkpoints += node.disk().checkpointBytes();
        }
        return new Cost(
                traffic.messages(),
                traffic.bytes(),
                traffic.byType(),
                syncs,
                journal,
                checkpoints,
                traffic.overtaking(),
                traffic.outOfOrder());
    }
}
