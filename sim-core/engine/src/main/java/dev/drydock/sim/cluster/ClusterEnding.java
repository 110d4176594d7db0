package dev.drydock.sim.cluster;

import dev.drydock.record.Ending;
import dev.drydock.record.course.GroupEnding;
import dev.drydock.sim.node.SimNode;
import java.util.List;
import java.util.Optional;

/** Finds out how a simulated group is left. */
final class ClusterEnding {
    private ClusterEnding() {}

    /** Returns the state of the group now; empty if all its members run and one of them reaches all others. */
    static Optional<Ending> of(Cluster<?, ?> cluster) {
        List<SimNode<?, ?>> members = cluster.membership.known().stream()
                .filter(cluster.membership::includes)
                .<SimNode<?, ?>>map(member -> cluster.nodes.get(member.number() - 1))
                .toList();
        int connected = members.stream()
                .mapToInt(node -> (int) members.stream()
                        .filter(other -> cluster.links.reaches(node.index(), other.index()))
                        .count())
                .max()
                .orElse(0);
        boolean passing = (cluster.store.faults != null && cluster.store.faults.open() > 0)
                || members.stream().anyMatch(SimNode::isStarting);
        GroupEnding group = new GroupEnding(members.size(), connected, hasQuorum(cluster), answers(cluster), passing);
        Optional<SimNode<?, ?>> halted =
                members.stream().filter(node -> node.ownHalt().isPresent()).findFirst();
        if (halted.isPresent()) {
            // If that costs the majority, the check of progress fails the run.
            return group.ending(
                    halted.get().name() + " halted although no disk had a fault: "
                            + halted.get().ownHalt().orElseThrow(),
                    cluster.haltedForNothing().isEmpty());
        }
        return cluster.containers == null
                ? group.ending("", false)
                : group.ending(cluster.containers.absence(), cluster.containers.isLost())
                        .map(ending -> ending.cause().isEmpty()
                                ? ending
                                : ending.advising("with volume: network the disk would follow it"));
    }

    /** True if some node exchanges messages with enough running members to make a majority. */
    static boolean hasQuorum(Cluster<?, ?> cluster) {
        return cluster.nodes.stream().anyMatch(node -> cluster.links.hasQuorum(node.index()));
    }

    private static boolean answers(Cluster<?, ?> cluster) {
        return cluster.store.recorder.operations != null
                && GroupEnding.answers(
                        cluster.store.recorder.operations, cluster.store.lastDisturbance(), cluster.simulation.now());
    }
}
