package dev.drydock.raft;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftMessage.ReadIndex;
import dev.drydock.raft.RaftMessage.ReadIndexReply;
import dev.drydock.raft.read.FollowerReads;
import dev.drydock.raft.role.Follower;

/**
 * Reads that a follower answers itself (dissertation §6.4): it asks the leader for a read index, waits until it has
 * applied the log that far, and reads its own state machine. The leader's part is in {@link Reads}.
 */
final class FollowerReading {
    private final RaftOptions options;

    FollowerReading(RaftOptions options) {
        this.options = options;
    }

    /** Whether this follower can take reads: the options allow it, and it knows its leader. */
    boolean serves(Follower follower) {
        return options.followerReads() && follower.leader().isPresent();
    }

    RaftState onRead(RaftState state, Follower follower, ClientRequest request, Effects<RaftMessage> effects) {
        if (follower.reads().size() >= options.maxPending()) {
            Reasons.refuse(
                    request.id(),
                    "the follower has " + options.maxPending() + " reads under way (maxPending)",
                    effects);
            return state;
        }
        FollowerReads more = follower.reads().with(request);
        effects.explain(() ->
                "will answer the read itself once it knows how much of the log that takes (Raft dissertation §6.4)");
        return state.withRole(follower.withReads(more.roundUnderWay() ? more : ask(state, follower, more, effects)));
    }

    /** Sends one ReadIndex for all waiting reads. */
    private static FollowerReads ask(
            RaftState state, Follower follower, FollowerReads reads, Effects<RaftMessage> effects) {
        FollowerReads asked = reads.startRound();
        sendQuestion(state, follower.leader().orElseThrow(), asked, effects);
        return asked;
    }

    private static void sendQuestion(
            RaftState state, NodeId leader, FollowerReads reads, Effects<RaftMessage> effects) {
        effects.send(leader, new ReadIndex(state.currentTerm(), reads.ids()));
    }

    /** Accepts a read index only if it is for the reads that were last asked about; the reply may be an old one. */
    RaftState onReadIndexReply(RaftState state, Follower follower, ReadIndexReply reply, Effects<RaftMessage> effects) {
        FollowerReads reads = follower.reads();
        boolean expected = reply.term() == state.currentTerm()
                && reads.roundUnderWay()
                && reads.readIndex().isEmpty()
                && reads.ids().equals(reply.reads());
        effects.explain(() -> expected
                ? "may answer the reads that wait once it has applied entry " + reply.readIndex()
                        + " (Raft dissertation §6.4)"
                : "has nothing to do: this answer is about other reads");
        return expected
                ? advance(state.withRole(follower.withReads(reads.confirmed(reply.readIndex()))), effects)
                : state;
    }

    /** Answers the reads whose index has been applied, then asks the leader about those that are waiting. */
    RaftState advance(RaftState before, Effects<RaftMessage> effects) {
        RaftState state = commitReadIndex(before, effects);
        if (!(state.role() instanceof Follower follower)
                || follower.reads().readIndex().isEmpty()
                || follower.reads().readIndex().getAsLong() > state.lastApplied()) {
            return state;
        }
        FollowerReads reads = follower.reads();
        effects.explain(() -> "answers the reads that waited: it has applied its log up to entry "
                + reads.readIndex().getAsLong() + ", as its leader said (Raft dissertation §6.4)");
        reads.underWay().toList().forEach(effects::read);
        FollowerReads rest = reads.endRound();
        return state.withRole(
                follower.withReads(rest.waiting().isEmpty() ? rest : ask(state, follower, rest, effects)));
    }

    /**
     * Commits up to the read index without waiting for the next AppendEntries. The leader has committed an entry of its term there, so a log
     * with such an entry matches the leader's (§5.3).
     */
    private static RaftState commitReadIndex(RaftState state, Effects<RaftMessage> effects) {
        long index = state.role() instanceof Follower follower
                ? follower.reads().readIndex().orElse(0)
                : 0;
        return index > state.commitIndex() && state.log().contains(index, state.currentTerm())
                ? Commitment.commitTo(state, index, effects)
                : state;
    }

    /** Repeats ReadIndex at the second heartbeat without a reply, as the message or its reply may be lost. */
    RaftState onHeartbeat(RaftState state, Effects<RaftMessage> effects) {
        if (!(state.role() instanceof Follower follower)
                || !follower.reads().roundUnderWay()
                || follower.reads().readIndex().isPresent()) {
            return state;
        }
        boolean again = follower.reads().overdue();
        if (again) {
            effects.explain(() -> "asks its leader about the reads again: the question or the answer may be lost");
            sendQuestion(state, follower.leader().orElseThrow(), follower.reads(), effects);
        }
        return state.withRole(follower.withReads(follower.reads().withOverdue(!again)));
    }
}
