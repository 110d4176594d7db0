package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.protocol.memory.Reach;
import dev.drydock.raft.RaftState;
import java.util.Optional;

/**
 * State Machine Safety: if a server has applied a log entry at a given index to its state machine, no other server will
 * ever apply a different log entry for the same index (Figure 3, §5.4.3). Remembers the applied entries within
 * {@link Reach}. {@link SnapshotAgreement} covers the content of snapshots.
 */
public final class StateMachineSafety implements Invariant<RaftState> {
    private final FirstEntries applied = new FirstEntries();

    @Override
    public String name() {
        return "State Machine Safety";
    }

    @Override
    public Optional<WatchedParts<RaftState>> watches() {
        return Changes.watch(Changes.COMMIT | Changes.COMPACTION);
    }

    @Override
    public Optional<String> started(NodeId node, RaftState state) {
        applied.seen(node, state.log());
        return check(node, state.log().baseIndex(), state);
    }

    @Override
    public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
        Optional<String> broken = check(node, before.lastApplied(), after);
        boolean compacted = before.log().baseIndex() != after.log().baseIndex();
        if (compacted || before.lastApplied() != after.lastApplied()) {
            applied.seen(node, after.log());
        }
        if (compacted) {
            applied.forget(after.configuration().everyone().getLast());
        }
        return broken;
    }

    private Optional<String> check(NodeId node, long lastApplied, RaftState after) {
        for (long index = Math.max(lastApplied, after.log().baseIndex()) + 1; index <= after.lastApplied(); index++) {
            if (!applied.agrees(after.log(), index)) {
                return Optional.of(node + " applied " + after.log().get(index) + " at index " + index
                        + ", where another node had applied something else");
            }
        }
        return Optional.empty();
    }
}
