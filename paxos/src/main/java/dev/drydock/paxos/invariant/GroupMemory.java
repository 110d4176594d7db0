package dev.drydock.paxos.invariant;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.memory.Blocks;
import dev.drydock.protocol.memory.Reach;

/**
 * What an invariant remembers about the slots that some node may still accept or learn: those within {@link Reach}. A
 * node can accept slots in any order, so it counts as having got to the highest slot of the group whenever it is seen.
 *
 * @param <T> what is remembered about one slot
 */
public final class GroupMemory<T> {
    private static final int BLOCK = 64;

    private final Blocks<Object[]> blocks = new Blocks<>(BLOCK);
    private final Reach reach = new Reach();

    private long highest;
    private long forgotten;

    /** Returns what is remembered about a slot, or null. */
    @SuppressWarnings("unchecked") // nothing else is stored
    public T find(long slot) {
        Object[] block = slot <= forgotten ? null : blocks.find(slot);
        return block == null ? null : (T) block[(int) slot & (BLOCK - 1)];
    }

    /** Remembers something about a slot, unless the snapshots of all nodes cover it. */
    public void put(long slot, T what) {
        if (slot <= forgotten) {
            return;
        }
        Object[] block = blocks.find(slot);
        if (block == null) {
            block = blocks.add(slot, new Object[BLOCK]);
        }
        block[(int) slot & (BLOCK - 1)] = what;
        highest = Math.max(highest, slot);
    }

    /** Records that a node, whose snapshot is known, still accepts or learns values. */
    public void seen(NodeId node) {
        seen(node, reach.snapshot(node));
    }

    private void seen(NodeId node, long snapshotSlot) {
        reach.update(node, snapshotSlot, Math.max(highest, snapshotSlot));
    }

    /** Records the last slot in a node's snapshot. If that has moved, forgets what no node can get to. */
    public void snapshot(NodeId node, long snapshotSlot) {
        if (reach.snapshot(node) != snapshotSlot) {
            seen(node, snapshotSlot);
            forgotten = Math.max(forgotten, reach.lowestSnapshot());
            blocks.keepOnly(reach);
        }
    }

    /** Returns the number of slots for which it holds memory. */
    long capacity() {
        return blocks.capacity();
    }
}
