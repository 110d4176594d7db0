package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Note;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry.CommandEntry;
import dev.drydock.raft.log.LogEntry.ConfigurationEntry;
import dev.drydock.raft.role.Leader;

/** Commits entries and applies them (§5.3, §5.4.2). */
final class Commitment {
    private Commitment() {}

    /**
     * If there is an N > commitIndex that a majority holds, and log[N].term == currentTerm: set commitIndex = N (§5.3).
     * Entries of earlier terms are never committed by counting, only by an entry of the current term above them (§5.4.2).
     */
    static RaftState countReplicas(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        long majorityIndex = Counting.agreedIndex(state, leader);
        effects.explain(() -> LogReasons.counts(state, leader, majorityIndex));
        return majorityIndex > state.commitIndex() && state.log().term(majorityIndex) == state.currentTerm()
                ? commitTo(state, majorityIndex, effects)
                : state;
    }

    /** If commitIndex > lastApplied: apply log[lastApplied + 1] and so on to the state machine (§5.3). */
    static RaftState commitTo(RaftState state, long index, Effects<RaftMessage> effects) {
        if (index <= state.commitIndex()) {
            return state;
        }
        if (!(state.role() instanceof Leader)) {
            effects.explain(() -> "applies " + Reasons.entries(state.commitIndex() + 1, index)
                    + ", which its leader has committed (Raft §5.3)");
        }
        Log log = state.log();
        for (long i = state.lastApplied() + 1; i <= index; i++) {
            switch (log.get(i)) {
                case CommandEntry entry -> apply(state, i, entry, effects);
                case ConfigurationEntry entry
                when !entry.configuration().isJoint() ->
                    effects.note(new Note.MembersChanged(entry.configuration().voters()));
                default -> {}
            }
        }
        return Rejoining.onCommitted(state.withApplied(index), effects);
    }

    /** Applies a command. The leader of the entry's term also answers, since the client waits there. */
    private static void apply(RaftState state, long index, CommandEntry entry, Effects<RaftMessage> effects) {
        if (state.role() instanceof Leader && entry.term() == state.currentTerm()) {
            effects.applyAndReply(index, entry.request());
        } else {
            effects.apply(index, entry.request());
        }
    }

    /** Whether the leader has committed an entry of its own term, so that its commitIndex is up to date (§8). */
    static boolean knowsCommitIndex(RaftState state) {
        return state.log().term(state.commitIndex()) == state.currentTerm();
    }
}
