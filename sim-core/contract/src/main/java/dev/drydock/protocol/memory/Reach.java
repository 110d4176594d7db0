package dev.drydock.protocol.memory;

import dev.drydock.protocol.NodeId;
import java.util.Arrays;

/**
 * Tracks the indices of a replicated log that may still appear at some node: those after its snapshot, up to {@link
 * #ON_THE_WAY} beyond where it was last seen. Invariants may forget all others, so a node that stays down does not make
 * their memory grow.
 *
 * <p>For example, if n1 has discarded its log up to 900,000, and n2 went down with entries 101 to 200, then 1 to 100 and
 * 262,345 to 900,000 are out of reach.
 */
public final class Reach {
    /**
     * The number of indices whose messages may be waiting for a node that takes no step: twice as many as a Raft leader
     * sends without an acknowledgement, with the default options.
     */
    public static final long ON_THE_WAY = 1 << 18;

    /** The snapshot of a node that does not count. No index comes after it. */
    private static final long UNSEEN = Long.MAX_VALUE;

    /** By the number of a node, less 1: the last index in its snapshot. */
    private long[] snapshots = {};

    /** By the number of a node, less 1: the index that it had got to when it was last seen. */
    private long[] lasts = {};

    /** Records the last index in a node's snapshot, and the index that it has got to. */
    public void update(NodeId node, long snapshot, long last) {
        grow(node, UNSEEN);
        snapshots[node.number() - 1] = snapshot;
        lasts[node.number() - 1] = last;
    }

    /** Counts the nodes after the highest one so far, up to this one, as having empty logs. */
    public void expectUpTo(NodeId node) {
        grow(node, 0);
    }

    private void grow(NodeId node, long snapshot) {
        int known = snapshots.length;
        if (node.number() > known) {
            snapshots = Arrays.copyOf(snapshots, node.number());
            lasts = Arrays.copyOf(lasts, node.number());
            Arrays.fill(snapshots, known, node.number(), snapshot);
        }
    }

    /** Returns the last index in a node's snapshot; {@link Long#MAX_VALUE} if the node has not been seen. */
    public long snapshot(NodeId node) {
        return node.number() > snapshots.length ? UNSEEN : snapshots[node.number() - 1];
    }

    /** Returns the last index that is in the snapshots of all nodes; {@link Long#MAX_VALUE} if none has been seen. */
    public long lowestSnapshot() {
        long lowest = UNSEEN;
        for (long snapshot : snapshots) {
            lowest = Math.min(lowest, snapshot);
        }
        return lowest;
    }

    /** Whether any index from one to another, both included, may still appear. */
    public boolean includesAny(long first, long last) {
        for (int node = 0; node < snapshots.length; node++) {
            if (last > snapshots[node] && first <= lasts[node] + ON_THE_WAY) {
                return true;
            }
        }
        return false;
    }
}
