package dev.drydock.scenario;

import dev.drydock.protocol.NodeId;
import dev.drydock.sim.cluster.ContainerNodes;
import dev.drydock.sim.network.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The consensus group of a scenario.
 *
 * @param protocols by name, at least one; several make one variant each
 * @param count number of nodes
 * @param places the place of each node; empty if all are at the same place
 * @param initialLog number of entries in each log at the start; empty for none
 * @param down nodes that are not started
 * @param spares nodes that run but are not initially members
 * @param learners nodes that receive the log but do not vote
 * @param containers in which the nodes run; empty for nodes that run from the start
 * @param leader the node, or the place of nodes, that is to lead; empty to leave it to chance
 * @param shards if present, there is one such group for each shard
 */
public record NodeGroup(
        List<String> protocols,
        int count,
        List<Place> places,
        List<Integer> initialLog,
        List<NodeId> down,
        List<NodeId> spares,
        List<NodeId> learners,
        Optional<ContainerNodes> containers,
        Optional<String> leader,
        Optional<Shards> shards) {
    public NodeGroup {
        protocols = List.copyOf(protocols);
        places = List.copyOf(places);
        initialLog = List.copyOf(initialLog);
        down = List.copyOf(down);
        spares = List.copyOf(spares);
        learners = learners.stream().distinct().toList();
    }

    /** The protocol; the first if there are several. */
    public String protocol() {
        return protocols.get(0);
    }

    /** Returns the nodes that {@link #leader} names, beginning with those that can win the first election. */
    public List<NodeId> leaders() {
        return leader.stream()
                .flatMap(name -> IntStream.rangeClosed(1, count)
                        .filter(number -> name.equals("n" + number)
                                || (!places.isEmpty() && places.get(number - 1).isIn(Place.parse(name))))
                        .mapToObj(NodeId::new))
                .sorted(Comparator.comparing(node -> !startsAsMember(node)))
                .toList();
    }

    /** Returns true if a node runs and votes from the start. */
    public boolean startsAsMember(NodeId node) {
        return !down.contains(node) && !spares.contains(node) && !learners.contains(node);
    }
}
