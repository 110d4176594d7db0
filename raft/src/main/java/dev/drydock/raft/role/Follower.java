package dev.drydock.raft.role;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.raft.read.FollowerReads;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * A node that responds to leaders and candidates.
 *
 * @param leader the leader of the current term, if known
 * @param hearsLeader whether the last message from the leader, or one that may have been received just before a crash,
 *     is less than the minimum election timeout old (dissertation §4.2.3, §9.6); always false if neither pre-vote nor
 *     check-quorum needs it
 * @param durableIndex the index up to which the log is known to be durable and to match the leader's; 0 until the first
 *     write is confirmed
 * @param reads the unanswered reads
 */
@RecordBuilder
public record Follower(Optional<NodeId> leader, boolean hearsLeader, long durableIndex, FollowerReads reads)
        implements RaftRole, FollowerBuilder.With {

    /** A follower that knows of no leader. */
    public static final Follower LEADERLESS = new Follower(Optional.empty(), false, 0, FollowerReads.NONE);

    /** A follower that knows of no leader in its term, but must still ignore candidates for an earlier one. */
    public static final Follower BOUND = new Follower(Optional.empty(), true, 0, FollowerReads.NONE);

    /** Returns a follower that has just received a message from this leader. */
    public static Follower of(NodeId leader, boolean hearsLeader) {
        return new Follower(Optional.of(leader), hearsLeader, 0, FollowerReads.NONE);
    }

    @Override
    public Role kind() {
        return Role.FOLLOWER;
    }

    @Override
    public Optional<NodeId> leaderHint() {
        return leader;
    }
}
