package dev.drydock.raft.role;

import dev.drydock.protocol.NodeId;

/**
 * What a leader tracks about a node that is preferred to it. Time is counted in heartbeats.
 *
 * @param failures number of transfers to it that have failed in this term
 * @param pause number of heartbeats before the leader tries again
 */
public record Successor(NodeId node, int failures, long pause) {
    /** Returns a node that the leader has not tried yet. */
    public static Successor of(NodeId node) {
        return new Successor(node, 0, 0);
    }

    /** Returns it after a failed transfer, with a pause of this many heartbeats. */
    public Successor failed(long heartbeats) {
        return new Successor(node, failures + 1, heartbeats);
    }

    /** Returns it one heartbeat later. */
    public Successor afterHeartbeat() {
        return new Successor(node, failures, Math.max(0, pause - 1));
    }
}
