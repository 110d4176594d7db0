package dev.drydock.live.outcome;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.GroupCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The members and links of a live group, and its other faults, as the events so far leave them. */
final class LiveLayout implements GroupCondition.Layout {
    /** By the name of a node: those that it cannot reach. */
    final Map<String, List<String>> unreachable = new HashMap<>();

    /** The faults in effect that may delay operations, without stopping nodes or cutting links. */
    final List<ControllerAction> faults = new ArrayList<>();

    /** Those that the operator holds possible. A node reports only changes that it has applied, and repeats old ones after a restart. */
    List<List<String>> memberships;

    /** Those without regard to a change in progress. */
    List<List<String>> settled;

    /** Those that have been neither promoted nor removed. */
    List<String> learners;

    private final List<String> nodes;

    LiveLayout(List<String> nodes, List<String> members, List<NodeId> learners) {
        this.learners = learners.stream().map(NodeId::toString).toList();
        this.nodes = nodes;
        this.memberships = List.of(members);
        this.settled = memberships;
    }

    /** Returns the latest of the {@link #faults}. */
    Optional<String> fault() {
        return faults.reversed().stream().findFirst().map(ControllerAction::text);
    }

    boolean hasCutLinks() {
        return unreachable.values().stream().flatMap(List::stream).anyMatch(nodes::contains);
    }

    @Override
    public boolean isOpen(int from, int to) {
        return !unreachable.getOrDefault(nodes.get(from), List.of()).contains(nodes.get(to));
    }

    @Override
    public boolean isMember(int node) {
        return settled.stream().anyMatch(members -> members.contains(nodes.get(node)));
    }

    @Override
    public boolean isLearner(int node) {
        return learners.contains(nodes.get(node));
    }

    @Override
    public boolean majority(IntPredicate holds) {
        return memberships.stream()
                .allMatch(members -> 2
                                * members.stream()
                                        .mapToInt(nodes::indexOf)
                                        .filter(node -> node >= 0 && holds.test(node))
                                        .count()
                        > members.size());
    }

    @Override
    public Term obstacle(int leader) {
        return fault().map(text -> GroupKind.UNDER_FAULT.of(Term.quote(text)).keyed("faults"))
                .orElse(Term.NOTHING);
    }
}
