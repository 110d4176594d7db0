package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.fault.NodeMeans.State;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses nodes of a group. */
public final class Selection {
    private final NodeMeans group;

    public Selection(NodeMeans group) {
        this.group = group;
    }

    /** Returns the nodes that a selector matches at the moment. */
    public List<NodeId> of(NodeSelector selector, Randomness random) {
        List<NodeId> chosen = switch (selector) {
            case NodeSelector.Leader any -> group.leader().stream().toList();
            case NodeSelector.Follower any ->
                oneOf(node -> isRunning(node) && group.isMember(node) && !isLeader(node), random);
            case NodeSelector.Any any -> oneOf(node -> isRunning(node) && group.isMember(node), random);
            case NodeSelector.Spare any ->
                oneOf(node -> isRunning(node) && !group.isMember(node) && !group.isLearner(node), random);
            case NodeSelector.All all -> group.nodes();
            case NodeSelector.Others others -> group.nodes();
            case NodeSelector.Named(List<String> names) -> named(names, random);
        };
        return List.copyOf(chosen);
    }

    private List<NodeId> named(List<String> names, Randomness random) {
        Set<NodeId> nodes = new LinkedHashSet<>();
        for (String name : names) {
            nodes.addAll(group.select(name, random));
        }
        return List.copyOf(nodes);
    }

    /** Returns a random node among those that match; none if no node matches. */
    List<NodeId> oneOf(Predicate<NodeId> which, Randomness random) {
        List<NodeId> candidates = group.nodes().stream().filter(which).toList();
        return candidates.isEmpty() ? List.of() : List.of(candidates.get(random.nextInt(candidates.size())));
    }

    private boolean isRunning(NodeId node) {
        return group.state(node) == State.RUNNING;
    }

    private boolean isLeader(NodeId node) {
        return group.leader().filter(node::equals).isPresent();
    }
}
