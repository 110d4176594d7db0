package dev.drydock.raft.invariant;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.log.Log;
import java.util.Arrays;

/**
 * Tracks the indices of entries that may still appear in some node's log: those that it has, and those that may be on
 * their way to it. Invariants may forget all others, so a node that stays down does not make their memory grow.
 */
final class Reach {
    /** Twice as many entries as a leader sends without an acknowledgement, with the default options. */
    static final long ON_THE_WAY = 1 << 18;

    /** By the number of the node, less 1. A node that has not been seen has an empty log. */
    private long[] bases = {};

    private long[] lasts = {};

    /** Notes where a node's log begins and ends. */
    void update(NodeId node, Log log) {
        include(node);
        bases[node.number() - 1] = log.baseIndex();
        lasts[node.number() - 1] = log.lastIndex();
    }

    /** Takes the members into account that a node knows, even if they have not been seen. */
    Reach withMembers(RaftState state) {
        include(state.configuration().everyone().getLast());
        return this;
    }

    private void include(NodeId node) {
        if (node.number() > bases.length) {
            bases = Arrays.copyOf(bases, node.number());
            lasts = Arrays.copyOf(lasts, node.number());
        }
    }

    /** Whether any index from one to another, both included, may still appear. */
    boolean includesAny(long first, long last) {
        for (int node = 0; node < bases.length; node++) {
            if (last > bases[node] && first <= lasts[node] + ON_THE_WAY) {
                return true;
            }
        }
        return false;
    }
}
