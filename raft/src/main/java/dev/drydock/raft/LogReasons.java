package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftMessage.InstallSnapshotReply;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.read.Lease;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;

/** Explains what happens to the log: why entries are rejected, deleted, appended, committed or not, and read. */
final class LogReasons {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private LogReasons() {}

    /** Why a follower cannot append entries: its log does not match the leader's where they begin. */
    static String mismatch(Log log, AppendEntries request) {
        long index = request.prevLogIndex();
        NodeId leader = request.leaderId();
        return "rejects what " + leader + " sends after entry " + index + ": its own "
                + (index > log.lastIndex()
                        ? "log " + end(log.lastIndex())
                        : "entry " + index + " is of term " + log.term(index) + ", " + leader + "'s of term "
                                + request.prevLogTerm())
                + " (Raft §5.3)";
    }

    /** What a follower does to its log when it appends this number of entries after an index. */
    static String appends(Log log, long prevIndex, int count, NodeId leader) {
        long first = prevIndex + 1;
        String appended = Reasons.entries(first, prevIndex + count);
        if (first <= log.lastIndex()) {
            return "deletes its " + Reasons.entries(first, log.lastIndex()) + ", where its log differs from " + leader
                    + "'s, and appends " + leader + "'s " + appended + " (Raft §5.3)";
        }
        return "appends " + appended
                + (prevIndex == 0 ? "" : ": its log and " + leader + "'s are the same up to entry " + prevIndex)
                + " (Raft §5.3)";
    }

    /** Why a leader ignores a reply. */
    static String ignores(Leader leader, NodeId from) {
        return "ignores the reply: " + from
                + (leader.progress().get(from).isEmpty()
                        ? " has left the group (Raft §6)"
                        : " may have sent it before it lost its journal");
    }

    /** What a leader learns from a reply that confirms no further entries. */
    static String reply(RaftState state, NodeId from, FollowerReply reply, Progress before, Progress after) {
        return switch (reply) {
            case InstallSnapshotReply part ->
                "hears that " + from + " has " + part.held() + " bytes of its snapshot (Raft §7)";
            case AppendEntriesReply append
            when append.success() -> "hears that " + from + " still follows it (Raft §5.2)";
            case AppendEntriesReply append
            when Replication.hasForgotten(before, append) ->
                "cannot help " + from
                        + ", which has lost entries that it had confirmed: matchIndex never decreases (Raft Figure 2)";
            case AppendEntriesReply append
            when !before.concernedBy(append.prevLogIndex()) ->
                "has nothing to do: it has learned more about " + from + "'s log since";
            case AppendEntriesReply append ->
                "goes back to entry " + after.nextIndex() + " for " + from + ", whose " + conflict(state.log(), append)
                        + " (Raft §5.3)";
        };
    }

    private static String conflict(Log log, AppendEntriesReply reply) {
        long term = reply.conflictTerm();
        if (term == 0) {
            return "log " + end(reply.conflictIndex() - 1);
        }
        long lastOfTerm = log.firstIndexFromTerm(term + 1) - 1;
        return "entry " + reply.prevLogIndex() + " is of term " + term + ": "
                + (log.term(lastOfTerm) == term
                        ? "its own last entry of that term is " + lastOfTerm
                        : "it has none of that term, so it skips them all at once");
    }

    private static String end(long lastIndex) {
        return lastIndex == 0 ? "is empty" : "ends at " + lastIndex;
    }

    /** Why a leader commits entries, or does not, when a majority has confirmed everything up to an index. */
    static String counts(RaftState state, Leader leader, long majorityIndex) {
        Log log = state.log();
        long next = state.commitIndex() + 1;
        if (next > log.lastIndex()) {
            return "has nothing left to commit: "
                    + Counting.holders(state, leader, log.lastIndex(), "confirmed the whole log") + " (Raft §5.3)";
        }
        if (majorityIndex < next) {
            long own = Math.max(next, log.firstIndexFromTerm(state.currentTerm()));
            return "cannot commit entry " + own + " yet: "
                    + Reasons.tooFew(Counting.holders(state, leader, own, "confirmed it")) + " (Raft §5.3)";
        }
        long term = log.term(majorityIndex);
        if (term != state.currentTerm()) {
            return "does not commit entry " + majorityIndex + ", although "
                    + Counting.holders(state, leader, majorityIndex, "confirmed it") + ": it is of term " + term
                    + ", and counting is only safe for entries of its own term " + state.currentTerm()
                    + " (Raft §5.4.2)";
        }
        return "commits " + Reasons.entries(next, majorityIndex) + ": "
                + Counting.holders(
                        state, leader, majorityIndex, next == majorityIndex ? "confirmed it" : "confirmed them")
                + (log.term(next) == term
                        ? " (Raft §5.3)"
                        : ", and the last is of its own term " + term + " (Raft §5.4.2)");
    }

    /** Why a leader does not ask at once whether it may answer a read. */
    static String keepsRead(Leader leader) {
        return leader.reads().roundUnderWay()
                ? "keeps the read for the next round of heartbeats: the present one is older (Raft dissertation §6.4)"
                : "keeps the read until an entry of its own term is committed: only then does it know which others are"
                        + " (Raft §8)";
    }

    /** What a leader does when it has read its clock. */
    static String lease(Lease lease, Lease trusted, long nanos, boolean valid, long lengthNanos) {
        if (!lease.equals(trusted)) {
            return "gives up its lease: its clock "
                    + (lease.beatDue() ? "disagrees with its heartbeat timer" : "went back")
                    + " (Raft dissertation §6.4.1)";
        }
        if (lease.reads().isEmpty()) {
            return "sends heartbeats; when a majority has answered, its lease counts from now (Raft dissertation §6.4.1)";
        }
        if (!valid) {
            return "has no lease that covers the read (Raft dissertation §6.4.1)";
        }
        long left = trusted.confirmed().orElseThrow() + lengthNanos - nanos;
        return "answers the read without a message: its lease holds for another " + left / NANOS_PER_MILLI
                + " ms (Raft dissertation §6.4.1)";
    }
}
