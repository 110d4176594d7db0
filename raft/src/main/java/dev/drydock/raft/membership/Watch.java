package dev.drydock.raft.membership;

import dev.drydock.protocol.NodeId;
import java.util.Optional;

/**
 * What a leader tracks about a node that is not a normal voter.
 *
 * @param doubt present while the node may have forgotten its promises, so that its replies do not count
 * @param heardAt sequence number of the latest message sent to the node when the leader learned of its doubt; replies
 *     to earlier messages prove nothing about its present state
 * @param catchUp present while the node is a learner
 */
public record Watch(NodeId node, Optional<Doubt> doubt, long heardAt, Optional<CatchUp> catchUp) {

    /** Returns a watch on a node of which nothing is known yet. */
    public static Watch of(NodeId node) {
        return new Watch(node, Optional.empty(), 0, Optional.empty());
    }

    /** Returns this watch after the node reported that it is, or is no longer, in doubt. */
    public Watch withDoubt(Optional<Doubt> said, long latestMessage) {
        // A learner that had caught up may have lost its log, and starts over.
        return new Watch(node, said, latestMessage, said.isPresent() && isReady() ? Optional.empty() : catchUp);
    }

    /** Returns this watch with other catch-up progress. */
    public Watch withCatchUp(Optional<CatchUp> changed) {
        return new Watch(node, doubt, heardAt, changed);
    }

    /** Whether there is nothing to track. */
    public boolean isOver() {
        return doubt.isEmpty() && catchUp.isEmpty();
    }

    /** Whether the node is a learner that can be promoted. */
    public boolean isReady() {
        return doubt.isEmpty()
                && catchUp.filter(course -> course.is(CatchUp.Outcome.DONE)).isPresent();
    }

    /** Whether the node is a learner that did not catch up in time. */
    public boolean hasFailed() {
        return catchUp.filter(course -> course.is(CatchUp.Outcome.FAILED)).isPresent();
    }
}
