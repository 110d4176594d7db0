package dev.drydock.raft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.membership.Doubt;
import dev.drydock.raft.snapshot.SnapshotHeader;
import java.util.List;
import java.util.Optional;

/** The messages of Raft, named as in the paper's Figure 2. A heartbeat is an {@link AppendEntries} without entries. */
public sealed interface RaftMessage extends Message {

    /** The sender's term, except where a message says otherwise. */
    long term();

    /**
     * A candidate requests a vote (§5.2).
     *
     * @param leadershipTransfer whether the leader asked the sender to start the election, in which case voters
     *     consider the request even while they hear from the leader (dissertation §4.2.3)
     */
    record RequestVote(long term, NodeId candidateId, long lastLogIndex, long lastLogTerm, boolean leadershipTransfer)
            implements RaftMessage {

        /** Creates a request for an election that is not a leadership transfer. */
        public RequestVote(long term, NodeId candidateId, long lastLogIndex, long lastLogTerm) {
            this(term, candidateId, lastLogIndex, lastLogTerm, false);
        }

        @Override
        public int bytes() {
            return 28;
        }
    }

    /** The reply to a {@link RequestVote}. */
    record RequestVoteReply(long term, boolean voteGranted) implements RaftMessage {
        @Override
        public int bytes() {
            return 9;
        }
    }

    /**
     * A pre-candidate asks whether it would get a vote (dissertation §9.6).
     *
     * @param term the term in which it would start an election: its own plus 1
     */
    record PreVote(long term, NodeId candidateId, long lastLogIndex, long lastLogTerm) implements RaftMessage {
        @Override
        public int bytes() {
            return 28;
        }
    }

    /**
     * The reply to a {@link PreVote}.
     *
     * @param term if granted, the term in the request; otherwise the sender's own
     */
    record PreVoteReply(long term, boolean voteGranted) implements RaftMessage {
        @Override
        public int bytes() {
            return 9;
        }
    }

    /**
     * A leader replicates its log (§5.3), or shows that it is alive.
     *
     * @param entries the entries after {@code prevLogIndex}; empty in a heartbeat
     * @param sequence the number of this message among those from this leader to this follower in this term, from 1;
     *     returned in the reply. One number serves flow control (dissertation §10.2.1), detection of lost messages and
     *     confirmation of reads (dissertation §6.4)
     */
    record AppendEntries(
            long term,
            NodeId leaderId,
            long prevLogIndex,
            long prevLogTerm,
            List<LogEntry> entries,
            long leaderCommit,
            long sequence)
            implements RaftMessage {
        public AppendEntries {
            entries = Entries.copyOf(entries);
        }

        @Override
        public int bytes() {
            return 44 + LogEntry.bytes(entries);
        }

        @Override
        public int carriedEntries() {
            return entries.size();
        }
    }

    /** A follower's reply to a message from the leader. */
    sealed interface FollowerReply extends RaftMessage {

        /**
         * The sequence number of the message that this replies to; 0 if that was of an earlier term. Its sender may lead
         * again by now, and must not take the reply for that to the message with the same number in its new term.
         */
        long sequence();

        /** Present if the follower may have forgotten its promises, so that it must not be counted. */
        Optional<Doubt> doubt();
    }

    /**
     * The reply to an {@link AppendEntries}.
     *
     * @param matchIndex after success, the index up to which both logs are known to match; otherwise 0
     * @param prevLogIndex the index from the request
     * @param conflictTerm after a rejection, the term of the follower's entry at {@code prevLogIndex}, or 0 if there is
     *     none (§5.3)
     * @param conflictIndex after a rejection, the follower's first index with {@code conflictTerm}, or its last index
     *     plus 1 (§5.3)
     * @param doubt present if the follower may have forgotten its promises, so that it must not be counted
     */
    record AppendEntriesReply(
            long term,
            boolean success,
            long matchIndex,
            long prevLogIndex,
            long conflictTerm,
            long conflictIndex,
            long sequence,
            Optional<Doubt> doubt)
            implements FollowerReply {

        /** Creates a reply from a follower that is not in doubt. */
        public AppendEntriesReply(
                long term,
                boolean success,
                long matchIndex,
                long prevLogIndex,
                long conflictTerm,
                long conflictIndex,
                long sequence) {
            this(term, success, matchIndex, prevLogIndex, conflictTerm, conflictIndex, sequence, Optional.empty());
        }

        @Override
        public boolean asksAgain() {
            return !success;
        }

        /** Returns this reply with the sender's doubt, if any. */
        AppendEntriesReply from(Optional<Doubt> present) {
            return present.isEmpty()
                    ? this
                    : new AppendEntriesReply(
                            term, success, matchIndex, prevLogIndex, conflictTerm, conflictIndex, sequence, present);
        }

        /** Creates the reply of a follower that durably holds everything in the request. */
        public static AppendEntriesReply success(AppendEntries request) {
            long matchIndex = request.prevLogIndex() + request.entries().size();
            return new AppendEntriesReply(
                    request.term(), true, matchIndex, request.prevLogIndex(), 0, 0, request.sequence());
        }

        /**
         * Creates the reply to a heartbeat: the follower accepts the leader and durably holds its log up to this index.
         */
        public static AppendEntriesReply heard(AppendEntries request, long durableIndex) {
            long matchIndex = Math.min(request.prevLogIndex(), durableIndex);
            return new AppendEntriesReply(
                    request.term(), true, matchIndex, request.prevLogIndex(), 0, 0, request.sequence());
        }

        /** Creates the reply of a follower whose log does not match at {@code prevLogIndex}. */
        public static AppendEntriesReply rejection(
                long term, AppendEntries request, long conflictTerm, long conflictIndex) {
            long sequence = request.term() < term ? 0 : request.sequence();
            return new AppendEntriesReply(
                    term, false, 0, request.prevLogIndex(), conflictTerm, conflictIndex, sequence);
        }

        @Override
        public int bytes() {
            return 49;
        }
    }

    /** A leader asks an up-to-date follower to start an election at once (dissertation §3.10). */
    record TimeoutNow(long term, NodeId leaderId) implements RaftMessage {
        @Override
        public int bytes() {
            return 12;
        }
    }

    /**
     * A leader sends a chunk of its snapshot to a follower that needs entries which the leader has discarded (§7,
     * Figure 13). Without data it serves as a heartbeat and asks how much of the snapshot the follower has.
     *
     * @param header describes the snapshot: {@code lastIncludedIndex}, {@code lastIncludedTerm}, the configuration
     * @param offset position of the chunk in the snapshot, in bytes
     * @param data the chunk
     * @param sequence as in {@link AppendEntries}; both messages share one sequence
     */
    record InstallSnapshot(long term, NodeId leaderId, SnapshotHeader header, int offset, Bytes data, long sequence)
            implements RaftMessage {

        /** Whether this is the last chunk (Figure 13). */
        public boolean done() {
            return offset + data.size() == header.size();
        }

        @Override
        public int bytes() {
            return 24 + header.bytes() + data.size();
        }
    }

    /**
     * The reply to an {@link InstallSnapshot}.
     *
     * @param lastIncludedIndex identifies the snapshot
     * @param held number of bytes that the follower has, from the beginning of the snapshot
     * @param installed whether the follower durably holds everything that the snapshot replaces
     * @param doubt as in {@link AppendEntriesReply}
     */
    record InstallSnapshotReply(
            long term, long lastIncludedIndex, int held, boolean installed, long sequence, Optional<Doubt> doubt)
            implements FollowerReply {

        /** Creates a reply from a follower that is not in doubt. */
        public InstallSnapshotReply(long term, long lastIncludedIndex, int held, boolean installed, long sequence) {
            this(term, lastIncludedIndex, held, installed, sequence, Optional.empty());
        }

        @Override
        public int bytes() {
            return 29;
        }
    }

    /**
     * A follower asks its leader for a read index (dissertation §6.4).
     *
     * @param reads the reads that the follower will answer with it
     */
    record ReadIndex(long term, List<RequestId> reads) implements RaftMessage {
        public ReadIndex {
            reads = List.copyOf(reads);
        }

        @Override
        public int bytes() {
            return 12 + 16 * reads.size();
        }
    }

    /**
     * The reply to a {@link ReadIndex}.
     *
     * @param reads as in the request; they distinguish this reply from older ones, even across crashes
     * @param readIndex the follower may answer these reads once it has applied its log up to this index
     */
    record ReadIndexReply(long term, List<RequestId> reads, long readIndex) implements RaftMessage {
        public ReadIndexReply {
            reads = List.copyOf(reads);
        }

        @Override
        public int bytes() {
            return 20 + 16 * reads.size();
        }
    }
}
