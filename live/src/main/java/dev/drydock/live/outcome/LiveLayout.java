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
import java.util.function.Supplier;

/** The members and links of a live group, and its other faults, as the events so far leave them. */
final class LiveLayout implements GroupCondition.Layout {
    /** By the name of a node: those that it cannot reach. */
    final Map<String, List<String>> unreachable = new HashMap<>();

    /** The faults in effect that are not crashes, pauses or cuts. */
    final List<ControllerAction> faults = new ArrayList<>();

    private final List<String> nodes;
    private final Supplier<List<String>> members;
    private final List<NodeId> learners;

    LiveLayout(List<String> nodes, Supplier<List<String>> members, List<NodeId> learners) {
        this.learners = learners;
        this.nodes = nodes;
        this.members = members;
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
        return members.get().contains(nodes.get(node));
    }

    @Override
    public boolean isLearner(int node) {
        return learners.contains(new NodeId(node + 1)) && !isMember(node);
    }

    @Override
    public boolean majority(IntPredicate holds) {
        List<String> all = members.get();
        return 2
                        * all.stream()
                                .mapToInt(nodes::indexOf)
                                .filter(node -> node >= 0 && holds.test(node))
                                .count()
                > all.size();
    }

    @Override
    public Term obstacle(int leader) {
        return fault().map(text -> GroupKind.UNDER_FAULT.of(Term.quote(text)).keyed("faults"))
                .orElse(Term.NOTHING);
    }
}
