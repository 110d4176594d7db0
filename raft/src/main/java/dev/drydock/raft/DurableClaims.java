package dev.drydock.raft;

import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftMessage.InstallSnapshotReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftRecord.AppendedEntries;
import dev.drydock.raft.RaftRecord.TermAndVote;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;

/**
 * The records that Raft's messages must wait for: "updated on stable storage before responding to RPCs" (Figure 2). Three
 * kinds of message may leave sooner. A leader sends entries while it writes them (dissertation §10.2.1). Pre-votes and
 * refusals promise nothing. Without leases, the reply to a heartbeat only says that its sender has seen no later term.
 *
 * @param leases whether every reply to a leader renews its lease
 */
record DurableClaims(boolean leases) implements DurabilityInvariant<RaftState> {
    @Override
    public boolean makesClaim(Message message) {
        return message instanceof AppendEntriesReply
                || message instanceof RequestVote
                || message instanceof RequestVoteReply
                || message instanceof InstallSnapshotReply;
    }

    @Override
    public boolean reliesOn(Message message, JournalRecord record) {
        if (record instanceof AppendedEntries appended) {
            return appended.prevIndex() < confirmedIndex(message);
        }
        if (!(record instanceof TermAndVote saved) || saved.currentTerm() != ((RaftMessage) message).term()) {
            return false;
        }
        return switch (message) {
            case RequestVote request -> true;
            case RequestVoteReply reply -> reply.voteGranted();
            // A record with a vote may repeat a term that is durable.
            case FollowerReply reply ->
                leases && reply.sequence() > 0 && saved.votedFor().isEmpty();
            default -> false;
        };
    }

    @Override
    public boolean counts(RaftState state, JournalRecord record) {
        return switch (state.role()) {
            case Leader leader -> record instanceof AppendedEntries saved && saved.prevIndex() < leader.durableIndex();
            case Follower follower ->
                record instanceof AppendedEntries saved && saved.prevIndex() < follower.durableIndex();
            case Candidate candidate ->
                record instanceof TermAndVote && candidate.votes().contains(state.self());
            default -> false;
        };
    }

    private static long confirmedIndex(Message message) {
        return switch (message) {
            case AppendEntriesReply reply -> reply.matchIndex();
            case InstallSnapshotReply reply -> reply.installed() ? reply.lastIncludedIndex() : 0;
            default -> 0;
        };
    }
}
