package dev.drydock.check.schedule;

import dev.drydock.engine.node.NodeMoment;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import java.util.ArrayList;
import java.util.List;

/**
 * A group at one moment of another run, such as a simulated one, with which a {@link Group} continues.
 *
 * @param nanos the time, which the nodes' clocks and timers refer to
 * @param members the initial members
 * @param slowDisks whether writes become durable only by {@link Group#sync}; other than after {@link Group#slowDisks},
 *     snapshots and readings of clocks do not wait for them
 * @param nodes all nodes, n1 first
 * @param roles the latest role that each node has reported; null for a node that has not, or is down
 * @param messages those under way between nodes, oldest first
 * @param cuts the links that are cut
 */
public record GroupMoment<S, M extends Message>(
        long nanos,
        List<NodeId> members,
        boolean slowDisks,
        List<NodeMoment<S, M>> nodes,
        List<Note.RoleChanged> roles,
        List<Envelope<M>> messages,
        List<Cut> cuts) {

    /** A link from one node to another, by their numbers. */
    public record Cut(int from, int to) {}

    public GroupMoment {
        members = List.copyOf(members);
        nodes = List.copyOf(nodes);
        messages = List.copyOf(messages);
        cuts = List.copyOf(cuts);
    }

    /** Returns the nodes for a group, and puts the messages under way there. */
    List<GroupNode<S, M>> continued(Group<S, M> group) {
        List<GroupNode<S, M>> all = new ArrayList<>();
        for (NodeMoment<S, M> moment : nodes) {
            NodeId id = new NodeId(all.size() + 1);
            GroupNode<S, M> node = new GroupNode<>(id, !members.contains(id), group);
            node.continueFrom(moment, roles.get(all.size()));
            all.add(node);
        }
        for (Envelope<M> each : messages) {
            group.links()
                    .add(
                            each,
                            group.origins().next(each.from().number(), each.to().number()));
        }
        cuts.forEach(cut -> group.cut(cut.from(), cut.to()));
        return all;
    }
}
