package dev.drydock.raft.role;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.SharedList;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.membership.Watch;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A leader's tasks other than replicating its log.
 *
 * @param change the membership change that an operator has requested
 * @param handover the leadership transfer in progress
 * @param watches the nodes that need special tracking, in no particular order
 * @param successors the preferred nodes that it waits for, in no particular order
 * @param lastRemoved the highest message number used for a node that was removed in this term; a node that returns gets
 *     higher numbers, so that its old replies cannot be mistaken for new ones
 * @param batch the writes that wait for others, and are not in the log yet
 */
@RecordBuilder
public record LeaderTasks(
        Optional<MemberChange> change,
        Optional<Handover> handover,
        List<Watch> watches,
        List<Successor> successors,
        long lastRemoved,
        SharedList<LogEntry.CommandEntry> batch)
        implements LeaderTasksBuilder.With {

    /** No tasks. */
    public static final LeaderTasks NONE =
            new LeaderTasks(Optional.empty(), Optional.empty(), List.of(), List.of(), 0, SharedList.empty());

    /**
     * A requested change of members.
     *
     * @param request the operator's request
     * @param target the requested voters
     * @param removed the node that the operator removes by name, which may be a learner
     * @param refusal why the change has failed, if it has. It then has no target, and only waits until its steps are undone
     */
    public record MemberChange(
            RequestId request, List<NodeId> target, Optional<NodeId> removed, Optional<String> refusal) {
        /** Returns this change after it has failed. */
        public MemberChange failed(String why) {
            return new MemberChange(request, List.of(), Optional.empty(), Optional.of(why));
        }

        /** Whether it is to make a node a voter, keep it one, or remove it by name. */
        public boolean names(NodeId node) {
            return target.contains(node) || removed.equals(Optional.of(node));
        }
    }

    /**
     * A leadership transfer.
     *
     * @param to the target
     * @param request the operator's request; empty if the leader transfers to a preferred node
     * @param asked whether TimeoutNow has been sent
     */
    public record Handover(NodeId to, Optional<RequestId> request, boolean asked) {}

    public LeaderTasks {
        watches = List.copyOf(watches);
        successors = List.copyOf(successors);
    }

    /** Whether no task waits for other nodes. */
    public boolean isIdle() {
        return watches.isEmpty() && change.isEmpty() && handover.isEmpty();
    }

    /** Whether the requested change has a node among its voters. */
    public boolean isToVote(NodeId node) {
        return change.isPresent() && change.get().target().contains(node);
    }

    /** Returns what is tracked about a node, if anything. */
    public Optional<Watch> watch(NodeId node) {
        for (int i = 0; i < watches.size(); i++) {
            if (watches.get(i).node().equals(node)) {
                return Optional.of(watches.get(i));
            }
        }
        return Optional.empty();
    }

    /** Whether a node is known to have possibly forgotten its promises. */
    public boolean doubts(NodeId node) {
        return !watches.isEmpty() && watch(node).flatMap(Watch::doubt).isPresent();
    }

    /** Replaces the watch on a node, or removes it if there is nothing to track. */
    public LeaderTasks with(Watch changed) {
        List<Watch> all = new ArrayList<>(watches);
        all.removeIf(watch -> watch.node().equals(changed.node()));
        if (!changed.isOver()) {
            all.add(changed);
        }
        return withWatches(all);
    }

    /** Keeps the watches on these nodes only. */
    public LeaderTasks watchingOnly(List<NodeId> nodes) {
        return withWatches(
                watches.stream().filter(watch -> nodes.contains(watch.node())).toList());
    }

    /** Records the number of messages that were sent to a removed node. */
    public LeaderTasks removed(long sent) {
        return withLastRemoved(Math.max(lastRemoved, sent));
    }

    /** Returns what is tracked about a preferred node. */
    public Successor successor(NodeId node) {
        return successors.stream()
                .filter(each -> each.node().equals(node))
                .findFirst()
                .orElse(Successor.of(node));
    }

    /** Replaces what is tracked about a preferred node. */
    public LeaderTasks with(Successor changed) {
        List<Successor> all = new ArrayList<>(successors);
        all.removeIf(each -> each.node().equals(changed.node()));
        all.add(changed);
        return withSuccessors(all);
    }
}
