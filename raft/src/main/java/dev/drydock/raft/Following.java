package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.WriteToken;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftRecord.AppendedEntries;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import java.util.List;

/** The receiver's side of AppendEntries (Figure 2, §5.3). */
final class Following {
    private final Transitions transitions;

    Following(Transitions transitions) {
        this.transitions = transitions;
    }

    RaftState onAppendEntries(RaftState state, AppendEntries request, Effects<RaftMessage> effects) {
        if (request.term() < state.currentTerm()) {
            // Reply false if term < currentTerm (§5.1). Without this reply, a node whose term ran ahead while it was
            // partitioned could never rejoin a leader whose followers ignore its vote requests.
            effects.explain(() -> Reasons.deposed(state, request.term(), request.leaderId()));
            effects.send(
                    request.leaderId(),
                    AppendEntriesReply.rejection(state.currentTerm(), request, 0, 0)
                            .from(state.membership().doubt()));
            return state;
        }
        if (state.role() instanceof Leader && request.term() == state.currentTerm()) {
            effects.explain(() -> Reasons.twoLeaders(request.term(), request.leaderId()));
            effects.halt("both " + state.self() + " and " + request.leaderId() + " lead term " + request.term());
            return state;
        }
        RaftState following = transitions.follow(state, request.term(), request.leaderId(), effects);
        return following.log().contains(request.prevLogIndex(), request.prevLogTerm())
                ? accept(following, request, effects)
                : reject(following, request, effects);
    }

    /** Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm (§5.3). */
    private static RaftState reject(RaftState state, AppendEntries request, Effects<RaftMessage> effects) {
        Log log = state.log();
        boolean tooShort = request.prevLogIndex() > log.lastIndex();
        // The term of the conflicting entry and the first index of that term let the leader skip the term (§5.3).
        long conflictTerm = tooShort ? 0 : log.term(request.prevLogIndex());
        long conflictIndex = tooShort ? log.lastIndex() + 1 : log.firstIndexFromTerm(conflictTerm);
        effects.explain(() -> LogReasons.mismatch(log, request));
        effects.send(
                request.leaderId(),
                AppendEntriesReply.rejection(state.currentTerm(), request, conflictTerm, conflictIndex)
                        .from(state.membership().doubt()));
        return state;
    }

    private static RaftState accept(RaftState state, AppendEntries request, Effects<RaftMessage> effects) {
        if (request.entries().isEmpty()) {
            return onHeartbeat(state, request, effects);
        }
        int known = entriesKnown(state.log(), request);
        long prevIndex = request.prevLogIndex() + known;
        List<LogEntry> entries = request.entries();
        List<LogEntry> news = known == 0 ? entries : Entries.skip(entries, known);
        RaftState holding = state;
        if (news.isEmpty()) {
            // The reply promises durable entries, and some may still be being written.
            effects.explain(() -> "has these entries already, and confirms them again (Raft §5.3)");
            effects.awaitPersisted();
        } else if (prevIndex < state.commitIndex()) {
            effects.explain(() -> "halts: its entry " + (prevIndex + 1) + " is committed and can never change, but "
                    + request.leaderId() + " has another one there (Raft §5.4, Leader Completeness)");
            effects.halt("the leader " + request.leaderId() + " of term " + request.term()
                    + " contradicts the committed entry " + (prevIndex + 1));
            return state;
        } else {
            // If an existing entry conflicts with a new one, delete it and all that follow it; append any new entries
            // not already in the log (§5.3).
            effects.explain(() -> LogReasons.appends(state.log(), prevIndex, news.size(), request.leaderId()));
            holding = forgetAfter(state, prevIndex).withEntries(prevIndex, news);
            effects.persist(new AppendedEntries(prevIndex, news));
        }
        AppendEntriesReply reply =
                AppendEntriesReply.success(request).from(state.membership().doubt());
        effects.send(request.leaderId(), reply);
        // If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry) (§5.3).
        return Commitment.commitTo(holding, Math.min(request.leaderCommit(), reply.matchIndex()), effects);
    }

    /**
     * Replies to a heartbeat at once, with the index that is known to be durable. Reads, leases and check-quorum only
     * need to know that this node follows, so they do not wait for its disk; an index that becomes durable meanwhile
     * goes into the next reply. A lost acknowledgement is therefore made good after two heartbeats.
     */
    private static RaftState onHeartbeat(RaftState state, AppendEntries request, Effects<RaftMessage> effects) {
        long durable = ((Follower) state.role()).durableIndex();
        effects.explain(() ->
                "hears from its leader " + request.leaderId() + ", so it waits another election timeout (Raft §5.2)");
        effects.send(
                request.leaderId(),
                AppendEntriesReply.heard(request, durable)
                        .from(state.membership().doubt()));
        if (durable < request.prevLogIndex()) {
            effects.notifyPersisted(WriteToken.of(state.currentTerm(), request.prevLogIndex()));
        }
        // A node that has restarted from a snapshot may learn of its demotion without committing anything new.
        return Rejoining.onCommitted(
                Commitment.commitTo(state, Math.min(request.leaderCommit(), request.prevLogIndex()), effects), effects);
    }

    /** Records that the log is durable up to the index that matched the leader's when the write started. */
    RaftState onPersisted(RaftState state, Follower follower, long token, Effects<RaftMessage> effects) {
        if (WriteToken.term(token) != state.currentTerm() || WriteToken.index(token) <= follower.durableIndex()) {
            effects.explain(() -> Reasons.lateWrite(state, token));
            return state;
        }
        effects.explain(() -> "has its log on disk up to " + WriteToken.index(token)
                + ", and says so in its next reply to a heartbeat");
        return state.withRole(follower.withDurableIndex(WriteToken.index(token)));
    }

    /** Lowers the durable index, since later entries are about to be deleted. */
    private static RaftState forgetAfter(RaftState state, long lastIndex) {
        Follower follower = (Follower) state.role();
        return follower.durableIndex() > lastIndex ? state.withRole(follower.withDurableIndex(lastIndex)) : state;
    }

    /** Returns the number of the first entries of a request that the log already has. */
    private static int entriesKnown(Log log, AppendEntries request) {
        List<LogEntry> entries = request.entries();
        int known = 0;
        while (known < entries.size()
                && log.contains(
                        request.prevLogIndex() + known + 1, entries.get(known).term())) {
            known++;
        }
        return known;
    }
}
