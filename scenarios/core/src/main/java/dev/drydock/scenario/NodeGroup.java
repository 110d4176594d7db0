package dev.drydock.scenario;

import dev.drydock.protocol.NodeId;
import dev.drydock.sim.cluster.ContainerNodes;
import dev.drydock.sim.network.Place;
import java.util.List;
import java.util.Optional;

/**
 * The consensus group of a scenario.
 *
 * @param protocols by name, at least one; several make one variant each
 * @param count number of nodes
 * @param places the place of each node; empty if all are at the same place
 * @param initialLog number of entries in each log at the start; empty for none
 * @param down nodes that are not started
 * @param spares nodes that run but are not initially members
 * @param containers in which the nodes run; empty for nodes that run from the start
 */
public record NodeGroup(
        List<String> protocols,
        int count,
        List<Place> places,
        List<Integer> initialLog,
        List<NodeId> down,
        List<NodeId> spares,
        Optional<ContainerNodes> containers) {
    public NodeGroup {
        protocols = List.copyOf(protocols);
        places = List.copyOf(places);
        initialLog = List.copyOf(initialLog);
        down = List.copyOf(down);
        spares = List.copyOf(spares);
    }

    /** The protocol; the first if there are several. */
    public String protocol() {
        return protocols.get(0);
    }
}
