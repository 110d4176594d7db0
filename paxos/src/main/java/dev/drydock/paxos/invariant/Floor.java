package dev.drydock.paxos.invariant;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;

/** Tracks the last slot that is in the snapshots of all nodes. Invariants need not remember anything up to there. */
public final class Floor {
    private LongMap<Long> slotsByNode = LongMap.empty();
    private long lowest;

    /** Records that a node's snapshot ends at a slot, and returns the last slot that all known snapshots cover. */
    public long with(NodeId node, long slot) {
        Long known = slotsByNode.find(node.number());
        if (known == null || known != slot) {
            slotsByNode = slotsByNode.with(node.number(), slot);
            lowest = slot;
            slotsByNode.forEach((number, other) -> lowest = Math.min(lowest, other));
        }
        return lowest;
    }
}
