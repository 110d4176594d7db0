package dev.drydock.paxos.invariant;

import dev.drydock.protocol.NodeId;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * What an invariant remembers about the slots that some node may still accept or learn: those after its snapshot,
 * except the ones that came {@link #ON_THE_WAY} slots after the node was last seen. So a node that stays down does not
 * make the memory grow.
 *
 * @param <T> what is remembered about one slot
 */
public final class GroupMemory<T> {
    /** The number of slots whose messages may be waiting for a node that takes no step. */
    static final long ON_THE_WAY = 1 << 18;

    private static final int BLOCK = 64;
    private static final long UNSEEN = -1;

    /** The blocks of slots, by their first slot. */
    private final Map<Long, Object[]> blocks = new TreeMap<>();

    /** By the number of a node, the last slot in its snapshot. */
    private long[] snapshots = {};

    /** By the number of a node, the highest slot when it was last seen. */
    private long[] seenAt = {};

    private long highest;
    private long forgotten;

    /** The block that was used last, which saves most lookups; may be null. */
    private transient Object[] latest;

    private transient long latestFirst;

    /** Returns what is remembered about a slot, or null. */
    @SuppressWarnings("unchecked") // nothing else is stored
    public T find(long slot) {
        Object[] block = slot <= forgotten ? null : block(slot & -BLOCK);
        return block == null ? null : (T) block[(int) slot & (BLOCK - 1)];
    }

    /** Remembers something about a slot, unless the snapshots of all nodes cover it. */
    public void put(long slot, T what) {
        if (slot <= forgotten) {
            return;
        }
        if (block(slot & -BLOCK) == null) {
            latest = new Object[BLOCK];
            blocks.put(latestFirst, latest);
        }
        latest[(int) slot & (BLOCK - 1)] = what;
        highest = Math.max(highest, slot);
    }

    /** Records that a node, whose snapshot is known, still accepts or learns values. */
    public void seen(NodeId node) {
        seenAt[node.number()] = Math.max(highest, snapshots[node.number()]);
    }

    /** Records the last slot in a node's snapshot. If that has moved, forgets what no node can get to. */
    public void snapshot(NodeId node, long snapshotSlot) {
        int number = node.number();
        if (number >= snapshots.length) {
            int known = snapshots.length;
            snapshots = Arrays.copyOf(snapshots, number + 1);
            seenAt = Arrays.copyOf(seenAt, number + 1);
            Arrays.fill(snapshots, known, number + 1, UNSEEN);
        }
        if (snapshots[number] != snapshotSlot) {
            snapshots[number] = snapshotSlot;
            seen(node);
            forget();
        }
    }

    /** Returns the number of slots for which it holds memory. */
    long capacity() {
        return (long) blocks.size() * BLOCK;
    }

    private Object[] block(long first) {
        if (latest == null || latestFirst != first) {
            latest = blocks.get(first);
            latestFirst = first;
        }
        return latest;
    }

    private void forget() {
        long lowest = Long.MAX_VALUE;
        for (long slot : snapshots) {
            lowest = slot == UNSEEN ? lowest : Math.min(lowest, slot);
        }
        forgotten = Math.max(forgotten, lowest);
        blocks.keySet().removeIf(first -> !isInReach(first));
        latest = null;
    }

    private boolean isInReach(long first) {
        for (int number = 1; number < snapshots.length; number++) {
            if (snapshots[number] != UNSEEN
                    && first + BLOCK - 1 > snapshots[number]
                    && first <= seenAt[number] + ON_THE_WAY) {
                return true;
            }
        }
        return false;
    }
}
