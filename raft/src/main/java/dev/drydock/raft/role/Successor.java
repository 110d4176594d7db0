package dev.drydock.raft.role;

import dev.drydock.protocol.NodeId;

/**
 * What a leader tracks about a node that is preferred to it. Time is counted in heartbeats.
 *
 * @param failures number of transfers to it that have failed in this term
 * @param pause number of heartbeats before the leader tries again
 * @param target the index at which its round of catching up ends; 0 if none has begun
 * @param left number of heartbeats within which that round must end
 */
public record Successor(NodeId node, int failures, long pause, long target, long left) {
    /** Returns a node that the leader has not tried yet. */
    public static Successor of(NodeId node) {
        return new Successor(node, 0, 0, 0, 0);
    }

    /** Returns it after a failed transfer, with a pause of this many heartbeats. */
    public Successor failed(long heartbeats) {
        return new Successor(node, failures + 1, heartbeats, 0, 0);
    }

    /** Returns it in a new round, which has this many heartbeats to reach an index. */
    public Successor inRound(long index, long heartbeats) {
        return new Successor(node, failures, pause, index, heartbeats);
    }

    /** Returns it one heartbeat later. */
    public Successor afterHeartbeat() {
        return new Successor(node, failures, Math.max(0, pause - 1), target, Math.max(0, left - 1));
    }
}
