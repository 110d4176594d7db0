package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateView.Fact;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.read.Lease;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.PreCandidate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;

/**
 * The facts that people see about a node, always in the same order. They have the names of the paper's Figure 2; those
 * that do not apply are empty.
 */
final class StateFacts {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private StateFacts() {}

    static List<Fact> of(RaftState state) {
        return List.of(
                new Fact("role", role(state.kind())),
                new Fact("term", "" + state.currentTerm()),
                new Fact("voted for", name(state.votedFor())),
                new Fact("leader", name(leader(state))),
                new Fact("votes", votes(state)),
                new Fact("commit index", "" + state.commitIndex()),
                new Fact("match index", matchIndex(state)),
                new Fact("next index", nextIndex(state)),
                new Fact("ignores candidates", ignoresCandidates(state)),
                new Fact("members", members(state.configuration())),
                new Fact("reads", reads(state)),
                new Fact("lease", lease(state)),
                new Fact("task", task(state)),
                new Fact("snapshot", snapshot(state)),
                new Fact("journal", state.membership().doubt().isPresent() ? "was corrupt" : ""));
    }

    private static String role(Role role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String name(Optional<NodeId> node) {
        return node.map(NodeId::toString).orElse("");
    }

    private static Optional<NodeId> leader(RaftState state) {
        return state.role() instanceof Leader
                ? Optional.of(state.self())
                : state.role().leaderHint();
    }

    private static String votes(RaftState state) {
        return switch (state.role()) {
            case Candidate candidate -> Reasons.names(candidate.votes());
            case PreCandidate candidate -> "would come from " + Reasons.names(candidate.votes());
            default -> "";
        };
    }

    /** What a leader knows to be durable: on its own disk, then on those of its followers. */
    private static String matchIndex(RaftState state) {
        return state.role() instanceof Leader leader
                ? state.self() + ": " + leader.durableIndex() + ", " + each(leader, Progress::matchIndex)
                : "";
    }

    private static String nextIndex(RaftState state) {
        return state.role() instanceof Leader leader ? each(leader, Progress::nextIndex) : "";
    }

    private static String each(Leader leader, ToLongFunction<Progress> index) {
        StringJoiner indices = new StringJoiner(", ");
        for (NodeId follower : leader.progress().nodes()) {
            indices.add(follower + ": "
                    + index.applyAsLong(leader.progress().get(follower).orElseThrow()));
        }
        return indices.toString();
    }

    private static String ignoresCandidates(RaftState state) {
        return state.role() instanceof Follower follower && follower.hearsLeader() ? "yes" : "";
    }

    /** The members, once they have changed. */
    private static String members(Configuration members) {
        boolean original = members.requests().isEmpty()
                && members.demotions().isEmpty()
                && members.learners().isEmpty()
                && !members.isJoint();
        return original ? "" : Reasons.members(members);
    }

    private static String reads(RaftState state) {
        int waiting = switch (state.role()) {
            case Leader leader -> leader.readsUnderWay();
            case Follower follower -> follower.reads().size();
            default -> 0;
        };
        return waiting == 0 ? "" : waiting + " waiting";
    }

    private static String lease(RaftState state) {
        if (!(state.role() instanceof Leader leader) || leader.lease().equals(Lease.NONE)) {
            return "";
        }
        Lease lease = leader.lease();
        return lease.forfeited()
                ? "given up for this term"
                : lease.confirmed().isEmpty()
                        ? "none yet"
                        : "from " + lease.confirmed().getAsLong() / NANOS_PER_MILLI + " ms on its clock";
    }

    private static String task(RaftState state) {
        if (!(state.role() instanceof Leader leader)) {
            return "";
        }
        LeaderTasks tasks = leader.tasks();
        return tasks.handover()
                .map(handover -> "hand over to " + handover.to())
                .or(() -> tasks.change()
                        .map(change -> change.refusal().isPresent()
                                ? "undo a change of members"
                                : "change the members to " + Reasons.names(change.target())))
                .orElse(
                        tasks.batch().isEmpty()
                                ? ""
                                : "fill a batch; " + tasks.batch().size() + " waiting");
    }

    private static String snapshot(RaftState state) {
        long index = state.snapshots().lastIncludedIndex();
        return (index == 0 ? "" : "replaces " + Reasons.entries(1, index))
                + state.snapshots()
                        .incoming()
                        .map(part -> (index == 0 ? "" : "; ") + "has received " + part.held() + " of "
                                + part.header().size() + " bytes")
                        .orElse("");
    }
}
