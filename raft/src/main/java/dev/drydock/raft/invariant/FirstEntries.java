package dev.drydock.raft.invariant;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.memory.Blocks;
import dev.drydock.protocol.memory.Reach;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;

/**
 * Remembers the first entry seen at each index within {@link Reach}, and the term before it. A member that has not been
 * seen counts as having an empty log.
 */
final class FirstEntries {
    private static final int BLOCK = 1 << 9;

    private static final class Block {
        private final LogEntry[] entries = new LogEntry[BLOCK];
        private final long[] prevTerms = new long[BLOCK];
    }

    private final Blocks<Block> blocks = new Blocks<>(BLOCK);
    private final Reach reach = new Reach();

    /** Whether a log's entry at an index and the term before it equal the first ones seen there, or are the first. */
    @SuppressWarnings("ReferenceEquality") // simulated nodes share their entries, which saves looking at them
    boolean agrees(Log log, long index) {
        Block block = blocks.find(index);
        if (block == null) {
            block = blocks.add(index, new Block());
        }
        int place = (int) index & (BLOCK - 1);
        LogEntry entry = log.get(index);
        LogEntry first = block.entries[place];
        if (first == null) {
            block.entries[place] = entry;
            block.prevTerms[place] = log.term(index - 1);
            return true;
        }
        return (first == entry || first.equals(entry)) && block.prevTerms[place] == log.term(index - 1);
    }

    /** Returns the term of the first entry seen at an index, which must be remembered. */
    long term(long index) {
        return blocks.find(index).entries[(int) index & (BLOCK - 1)].term();
    }

    /** Records where a node's log begins and ends. */
    void seen(NodeId node, Log log) {
        reach.expectUpTo(node);
        reach.update(node, log.baseIndex(), log.lastIndex());
    }

    /** Forgets the entries that no node can get to, in a group that has nodes up to this one. */
    void forget(NodeId lastMember) {
        reach.expectUpTo(lastMember);
        blocks.keepOnly(reach);
    }

    /** Whether an entry with this index may still appear in some node's log. */
    boolean isInReach(long index) {
        return reach.includesAny(index, index);
    }

    /** The number of indices for which it holds memory. */
    long capacity() {
        return blocks.capacity();
    }
}
