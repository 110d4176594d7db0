package dev.drydock.sim.operator;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.fault.Selection;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Draws random tasks that a careful operator might choose. */
final class RandomTasks {
    private final OperatorSpec.RandomTasks spec;
    private final NodeMeans group;
    private final RandomStream random;

    RandomTasks(OperatorSpec.RandomTasks spec, NodeMeans group, RandomStream random) {
        this.spec = spec;
        this.group = group;
        this.random = random;
    }

    /** Draws a task; empty if the kind that was drawn is impossible at the moment. */
    Optional<AdminRequest> draw() {
        RandomTask kind = spec.kinds().get(random.nextInt(spec.kinds().size()));
        Optional<? extends Administration> command = switch (kind) {
            case ADD -> one(new NodeSelector.Spare()).map(Administration.AddMember::new);
            case REMOVE -> leaving(Optional.empty()).map(Administration.RemoveMember::new);
            case REPLACE -> one(new NodeSelector.Spare()).flatMap(this::replacing);
            case TRANSFER ->
                one(new NodeSelector.Follower()).map(to -> new Administration.TransferLeadership(Optional.of(to)));
        };
        return command.map(some -> new AdminRequest(some, spec.giveUpNanos(), true));
    }

    private Optional<NodeId> one(NodeSelector selector) {
        return new Selection(group).of(selector, random).stream().findFirst();
    }

    private Optional<Administration> replacing(NodeId joining) {
        return leaving(Optional.of(joining)).map(leaving -> {
            List<NodeId> members = new ArrayList<>(after(leaving, Optional.of(joining)));
            return new Administration.ChangeMembers(members);
        });
    }

    /** Draws a member whose removal leaves a working group. */
    private Optional<NodeId> leaving(Optional<NodeId> joining) {
        List<NodeId> candidates = members().stream()
                .filter(member -> isEnough(after(member, joining)))
                .toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(random.nextInt(candidates.size())));
    }

    private NavigableSet<NodeId> after(NodeId leaving, Optional<NodeId> joining) {
        NavigableSet<NodeId> members = members();
        members.remove(leaving);
        joining.ifPresent(members::add);
        return members;
    }

    private boolean isEnough(NavigableSet<NodeId> members) {
        long up = members.stream().filter(member -> group.state(member).isUp()).count();
        return members.size() >= spec.keep() && 2 * up > members.size();
    }

    private NavigableSet<NodeId> members() {
        return group.nodes().stream().filter(group::isMember).collect(Collectors.toCollection(TreeSet::new));
    }
}
