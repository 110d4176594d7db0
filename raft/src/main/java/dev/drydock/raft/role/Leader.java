package dev.drydock.raft.role;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.PendingReads;
import dev.drydock.raft.read.Lease;
import dev.drydock.raft.read.ReadRequest;
import dev.drydock.raft.replication.Progress;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * A node that serves clients and replicates its log.
 *
 * @param progress the progress of each follower: {@code nextIndex} and {@code matchIndex} (Figure 2)
 * @param durableIndex the index up to which the leader's own log is known to be durable: its own {@code matchIndex}.
 *     The leader writes in parallel with its followers (dissertation §10.2.1)
 * @param awaitedIndex the index up to which a confirmation from the disk is pending; {@code durableIndex} if none is.
 *     There is one pending confirmation at a time, and the next covers everything written meanwhile
 * @param reads the reads that wait for confirmation by a majority
 * @param lease the lease; always {@link Lease#NONE} if reads do not rely on clocks
 * @param tasks its tasks other than replication
 */
@RecordBuilder
public record Leader(
        NodeMap<Progress> progress,
        long durableIndex,
        long awaitedIndex,
        PendingReads<ReadRequest> reads,
        Lease lease,
        LeaderTasks tasks)
        implements RaftRole, LeaderBuilder.With {

    /** Returns a leader that has just been elected and knows nothing about its followers' logs. */
    public static Leader elected(List<NodeId> followers, long lastIndex) {
        return new Leader(
                NodeMap.of(followers, Progress.unknown(lastIndex)),
                0,
                0,
                PendingReads.none(),
                Lease.NONE,
                LeaderTasks.NONE);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    public Leader withProgress(NodeMap<Progress> changed) {
        return changed == progress ? this : LeaderBuilder.With.super.withProgress(changed);
    }

    /** Returns this leader after it has sent entries, awaiting the disk's confirmation of an index. */
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    public Leader sending(NodeMap<Progress> sent, long awaited) {
        return sent == progress && awaited == awaitedIndex
                ? this
                : new Leader(sent, durableIndex, awaited, reads, lease, tasks);
    }

    /** Returns this leader with a log that is durable up to an index, and no pending confirmation. */
    public Leader durable(long index) {
        return new Leader(progress, index, index, reads, lease, tasks);
    }

    /** Whether a confirmation from the disk is pending. */
    public boolean awaitsDisk() {
        return awaitedIndex > durableIndex;
    }

    /** Number of unanswered reads. */
    public int readsUnderWay() {
        return reads.size() + lease.reads().size();
    }

    /**
     * Returns this leader with these followers. It knows nothing about new ones; its own log ends at {@code lastIndex}.
     */
    public Leader withFollowers(List<NodeId> followers, long lastIndex) {
        NodeMap<Progress> changed =
                NodeMap.of(followers, Progress.unknown(lastIndex).numberedFrom(tasks.lastRemoved()));
        for (NodeId follower : followers) {
            Optional<Progress> known = progress.get(follower);
            changed = known.isPresent() ? changed.with(follower, known.get()) : changed;
        }
        return withProgress(changed);
    }

    @Override
    public Role kind() {
        return Role.LEADER;
    }

    @Override
    public Optional<NodeId> leaderHint() {
        return Optional.empty();
    }
}
