package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.Successor;
import java.util.List;

/**
 * Decides when a leader hands over to a preferred node. A transfer stops writes for up to an election timeout, so the node
 * must have caught up, and the leader waits ever longer after each failure.
 */
final class PreferredLeaders {
    /** The first pause, in election timeouts. */
    private static final int FIRST_PAUSE = 4;

    private static final int MOST_DOUBLINGS = 4;

    private final List<NodeId> preferred;
    /** The number of heartbeats in the shortest election timeout; at least 1. */
    private final long timeoutBeats;

    PreferredLeaders(RaftOptions options) {
        this.preferred = RaftOptions.nodes(options.preferredLeaders());
        this.timeoutBeats =
                options.electionTimeout().minNanos() / options.heartbeat().toNanos();
    }

    /** Whether a node should lead in this leader's place, and nothing else keeps the leader from handing over. */
    boolean isWanted(RaftState state, Leader leader, NodeId node) {
        return outranks(node, state.self())
                && leader.tasks().change().isEmpty()
                && leader.tasks().handover().isEmpty()
                && !leader.tasks().doubts(node)
                && leader.tasks().successor(node).pause() == 0
                && state.configuration().isVoter(node)
                && Reconfiguration.mayAppend(state);
    }

    private boolean outranks(NodeId node, NodeId other) {
        int rank = preferred.indexOf(node);
        return rank >= 0 && !preferred.subList(0, rank + 1).contains(other);
    }

    /**
     * Whether a node holds all committed entries or, like a new member, has finished a round within an election timeout
     * (dissertation §4.2.1). Under steady writes, a node outside the fastest majority can only do the second.
     */
    boolean hasCaughtUp(RaftState state, Leader leader, NodeId node) {
        Successor round = leader.tasks().successor(node);
        long matchIndex = matchIndex(leader, node);
        return matchIndex >= state.commitIndex() || (round.left() > 0 && matchIndex >= round.target());
    }

    /** Begins a round for a node that has not caught up, unless one is under way. It ends at the leader's last entry. */
    Leader nextRound(RaftState state, Leader leader, NodeId node) {
        Successor round = leader.tasks().successor(node);
        return matchIndex(leader, node) < round.target()
                ? leader
                : leader.withTasks(leader.tasks().with(round.inRound(state.log().lastIndex(), timeoutBeats)));
    }

    private static long matchIndex(Leader leader, NodeId node) {
        return leader.progress().get(node).map(Progress::matchIndex).orElse(0L);
    }

    /** Starts the pause after a node has not taken over. */
    LeaderTasks afterFailure(LeaderTasks tasks, NodeId node) {
        Successor failed = tasks.successor(node);
        long pause = (FIRST_PAUSE * timeoutBeats) << Math.min(failed.failures(), MOST_DOUBLINGS);
        return preferred.contains(node) ? tasks.with(failed.failed(pause)) : tasks;
    }

    /** Counts a heartbeat. */
    static Leader onHeartbeat(Leader leader) {
        List<Successor> all = leader.tasks().successors();
        return all.isEmpty()
                ? leader
                : leader.withTasks(leader.tasks()
                        .withSuccessors(
                                all.stream().map(Successor::afterHeartbeat).toList()));
    }
}
