package dev.drydock.scenario.load;

import dev.drydock.protocol.NodeId;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.RegistryGroup;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.network.Place;
import java.util.List;
import java.util.Optional;

/** Checks that {@code nodes.group.leader} names a node that can win the first election. */
final class LeaderCheck {
    private LeaderCheck() {}

    /** Notes an error if it does not; the names of nodes and regions must have been checked. */
    static void check(Scenario scenario, Document document) {
        scenario.nodes()
                .flatMap(Nodes::group)
                .filter(group -> group.shards().isEmpty())
                .filter(group -> group.leader().isPresent() && !document.isWrongAt("nodes.group", List.of("leader")))
                .flatMap(group -> problem(scenario, group))
                .ifPresent(problem -> document.at("nodes.group.leader").mistake(problem));
    }

    private static Optional<String> problem(Scenario scenario, NodeGroup group) {
        if (RegistryGroup.system(scenario.services()).isPresent()) {
            return Optional.of("the leader of ZooKeeper, etcd or Consul cannot be placed: remove the key");
        }
        String name = group.leader().orElseThrow();
        List<NodeId> leaders = name.matches("[^/]+(/[^/]*){0,2}") ? group.leaders() : List.of();
        if (leaders.isEmpty()) {
            List<String> places =
                    group.places().stream().map(Place::toString).distinct().toList();
            return Optional.of("must be a node or the place of one, but no node is at '" + name + "'"
                    + (places.isEmpty() ? "; name a node such as n1" : Nearest.hint(name, places)));
        }
        NodeId first = leaders.getFirst();
        return group.startsAsMember(first)
                ? Optional.empty()
                : Optional.of("must be a member that runs from the start, but " + first + " is "
                        + (group.down().contains(first)
                                ? "down"
                                : group.learners().contains(first) ? "a learner" : "a spare")
                        + "; name another node");
    }
}
