package dev.drydock.raft;

import dev.drydock.protocol.Hold;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import java.util.List;
import java.util.Optional;

/** Finds out why a leader has not sent all its writes to a majority, for reports. */
final class Holds {
    private static final String APPENDS = "maxInflightAppends";
    private static final Optional<Hold> DELAY = Optional.of(new Hold(Hold.Kind.BATCH_DELAY, "batchDelay"));
    private static final Optional<Hold> NEXT_BATCH = Optional.of(new Hold(Hold.Kind.NEXT_BATCH, APPENDS));
    private static final Optional<Hold> BYTES_IN_FLIGHT =
            Optional.of(new Hold(Hold.Kind.FULL_WINDOW, "maxInflightBytes"));
    private static final Optional<Hold> ENTRIES =
            Optional.of(new Hold(Hold.Kind.FULL_WINDOW, APPENDS, "maxEntriesPerAppend"));
    private static final Optional<Hold> BYTES =
            Optional.of(new Hold(Hold.Kind.FULL_WINDOW, APPENDS, "maxBytesPerAppend"));

    private Holds() {}

    static Optional<Hold> of(RaftOptions options, RaftState state) {
        if (!(state.role() instanceof Leader leader)) {
            return Optional.empty();
        }
        Progress waiting = awaitedVoter(state, leader);
        long last = state.log().lastIndex();
        if (waiting == null) {
            return leader.tasks().batch().isEmpty() ? Optional.empty() : DELAY;
        } else if (waiting.inflightBytes() >= options.maxInflightBytes()) {
            return BYTES_IN_FLIGHT;
        } else if (last - waiting.nextIndex() + 1 >= options.maxEntriesPerAppend()) {
            return ENTRIES;
        }
        return state.log().bytes(waiting.nextIndex(), last) >= options.maxBytesPerAppend() ? BYTES : NEXT_BATCH;
    }

    /** Returns the furthest voter with a full window; null if there is none, or if a majority has been sent everything. */
    private static Progress awaitedVoter(RaftState state, Leader leader) {
        List<NodeId> voters = state.configuration().voters();
        Progress furthest = null;
        int served = 0;
        for (int i = 0; i < voters.size(); i++) {
            int place = leader.progress().placeOf(voters.get(i));
            // Only the leader itself has no progress.
            Progress progress = place < 0 ? null : leader.progress().valueAt(place);
            if (progress == null || progress.nextIndex() > state.log().lastIndex()) {
                if (2 * ++served > voters.size()) {
                    return null;
                }
            } else if (!progress.probing()
                    && progress.outgoing().isEmpty()
                    && (furthest == null || progress.nextIndex() > furthest.nextIndex())) {
                furthest = progress;
            }
        }
        return furthest;
    }
}
