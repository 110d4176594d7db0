package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.role.Leader;
import java.util.Optional;

/** Compares a node's state before and after a step. The constants are the parts that invariants can watch. */
final class Changes {
    /** The term, or whether the node leads. */
    static final int LEADERSHIP = 1;

    /** Anything in the log. */
    static final int LOG = 1 << 1;

    /** The entries that the log had before the step. */
    static final int OLD_ENTRIES = 1 << 2;

    /** The commitIndex of a leader. */
    static final int LEADER_COMMIT = 1 << 3;

    /** The commitIndex or lastApplied. */
    static final int COMMIT = 1 << 4;

    /** The configurations in the log, or which of them are committed. */
    static final int CONFIGURATIONS = 1 << 5;

    /** The snapshots, or the base of the log. */
    static final int COMPACTION = 1 << 6;

    private static final WatchedParts.Parts<RaftState> PARTS = Changes::between;

    private Changes() {}

    /** Returns what {@link Invariant#watches} returns for these parts. */
    static Optional<WatchedParts<RaftState>> watch(int parts) {
        return Optional.of(new WatchedParts<>(PARTS, parts));
    }

    @SuppressWarnings("ReferenceEquality") // a part may be reported although it is equal
    private static int between(RaftState before, RaftState after) {
        boolean leads = after.role() instanceof Leader;
        int parts = 0;
        if (before.currentTerm() != after.currentTerm() || leads != (before.role() instanceof Leader)) {
            parts |= LEADERSHIP;
        }
        if (before.log() != after.log()) {
            parts |= LOG;
            parts |= after.log().commonPrefix(before.log()) == before.log().lastIndex() ? 0 : OLD_ENTRIES;
            parts |= before.log().baseIndex() == after.log().baseIndex() ? 0 : COMPACTION;
        }
        if (before.commitIndex() != after.commitIndex() || before.lastApplied() != after.lastApplied()) {
            parts |= leads ? COMMIT | LEADER_COMMIT : COMMIT;
            parts |= mayCommitConfiguration(before, after) ? CONFIGURATIONS : 0;
        }
        parts |= before.membership() == after.membership() ? 0 : CONFIGURATIONS;
        return before.snapshots() == after.snapshots() ? parts : parts | COMPACTION;
    }

    /** Whether the node became leader, or leader of another term. */
    static boolean elected(RaftState before, RaftState after) {
        return after.role() instanceof Leader
                && !(before.role() instanceof Leader && before.currentTerm() == after.currentTerm());
    }

    /** Whether the node led the same term before and after. */
    static boolean stayedLeader(RaftState before, RaftState after) {
        return after.role() instanceof Leader
                && before.role() instanceof Leader
                && before.currentTerm() == after.currentTerm();
    }

    /** Whether a node committed entries while it did not know its latest configuration, or anything, as committed. */
    static boolean mayCommitConfiguration(RaftState before, RaftState after) {
        long latestIndex = after.membership().configurations().latestIndex();
        return after.commitIndex() > before.commitIndex() && before.commitIndex() < Math.max(1, latestIndex);
    }
}
