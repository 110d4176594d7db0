package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.membership.Configurations;
import dev.drydock.raft.role.Leader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Any two configurations that may decide at the same time have overlapping quorums (§6, dissertation §4.1). Checked
 * when a leader is elected and when it adopts another configuration, against the latest committed one. Leaders of terms
 * before the one in which that was committed are ignored, since they can decide nothing.
 */
public final class QuorumOverlap implements Invariant<RaftState> {
    private long committedIndex = -1;
    private long committedIn;
    private Optional<Configuration> committed = Optional.empty();

    @Override
    public String name() {
        return "Quorum Overlap";
    }

    @Override
    public Optional<WatchedParts<RaftState>> watches() {
        return Changes.watch(Changes.LEADERSHIP | Changes.CONFIGURATIONS);
    }

    @Override
    public Optional<String> started(NodeId node, RaftState state) {
        return Optional.empty();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves looking
    public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
        if (Changes.mayCommitConfiguration(before, after)) {
            note(after);
        }
        boolean changed =
                before.membership().configurations() != after.membership().configurations();
        return after.role() instanceof Leader && (changed || Changes.elected(before, after))
                ? check(node, after)
                : Optional.empty();
    }

    private void note(RaftState state) {
        Configurations configurations = state.membership().configurations();
        for (Configurations.Placed placed : configurations.placed()) {
            if (placed.index() <= state.commitIndex() && placed.index() > committedIndex) {
                committedIndex = placed.index();
                committedIn = state.currentTerm();
                committed = Optional.of(placed.configuration());
            }
        }
    }

    private Optional<String> check(NodeId node, RaftState leader) {
        Configuration used = leader.configuration();
        return committed.isEmpty() || leader.currentTerm() < committedIn || overlap(used, committed.get())
                ? Optional.empty()
                : Optional.of(
                        node + " leads with the configuration " + used + ", whose quorums need not overlap those of the"
                                + " committed configuration " + committed.get());
    }

    /**
     * Whether every quorum of one configuration meets every quorum of the other: no partition of the nodes gives both a
     * quorum.
     */
    static boolean overlap(Configuration one, Configuration other) {
        if (one.equals(other)) {
            return true;
        }
        TreeSet<NodeId> nodes = new TreeSet<>(one.everyone());
        nodes.addAll(other.everyone());
        // Nodes that vote in the same lists are interchangeable, so it only matters how many of them are on each side.
        List<List<NodeId>> lists = List.of(one.voters(), one.oldVoters(), other.voters(), other.oldVoters());
        TreeMap<Integer, List<NodeId>> alike = new TreeMap<>();
        for (NodeId node : nodes) {
            int votesIn = 0;
            for (List<NodeId> list : lists) {
                votesIn = 2 * votesIn + (list.contains(node) ? 1 : 0);
            }
            alike.computeIfAbsent(votesIn, any -> new ArrayList<>()).add(node);
        }
        return !canSplit(one, other, List.copyOf(alike.values()), new TreeSet<>());
    }

    /** Whether some nodes of the groups can join a side so that it is a quorum of one, and the rest of the other. */
    private static boolean canSplit(
            Configuration one, Configuration other, List<List<NodeId>> groups, Set<NodeId> side) {
        if (groups.isEmpty()) {
            return one.isQuorum(side::contains) && other.isQuorum(node -> !side.contains(node));
        }
        List<List<NodeId>> rest = groups.subList(1, groups.size());
        TreeSet<NodeId> larger = new TreeSet<>(side);
        for (NodeId node : groups.get(0)) {
            if (canSplit(one, other, rest, larger)) {
                return true;
            }
            larger.add(node);
        }
        return canSplit(one, other, rest, larger);
    }
}
