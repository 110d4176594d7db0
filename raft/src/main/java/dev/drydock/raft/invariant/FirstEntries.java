package dev.drydock.raft.invariant;

import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Remembers the first entry seen at each index, and the term before it, in blocks that can be forgotten. */
final class FirstEntries {
    private static final int BLOCK = 1 << 9;
    private static final int RECENT = 4;

    private static final class Block {
        private final long first;
        private final LogEntry[] entries = new LogEntry[BLOCK];
        private final long[] prevTerms = new long[BLOCK];

        Block(long first) {
            this.first = first;
        }
    }

    /** The blocks by their first index. */
    private final Map<Long, Block> blocks = new TreeMap<>();

    /** Blocks that were used lately, by the low bits of their numbers, which saves most lookups; some may be null. */
    private final transient Block[] recent = new Block[RECENT];

    /** Whether a log's entry at an index and the term before it equal the first ones seen there, or are the first. */
    @SuppressWarnings("ReferenceEquality") // simulated nodes share their entries, which saves looking at them
    boolean agrees(Log log, long index) {
        Block block = blockOf(index);
        int place = (int) (index - block.first);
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
        Block block = blockOf(index);
        return block.entries[(int) (index - block.first)].term();
    }

    private Block blockOf(long index) {
        long first = index & -BLOCK;
        int place = (int) ((index / BLOCK) & (RECENT - 1));
        if (recent[place] == null || recent[place].first != first) {
            recent[place] = blocks.computeIfAbsent(first, Block::new);
        }
        return recent[place];
    }

    /** Forgets the blocks that no node can get to. */
    void keepOnly(Reach reach) {
        for (long first : new ArrayList<>(blocks.keySet())) {
            if (!reach.includesAny(first, first + BLOCK - 1)) {
                blocks.remove(first);
            }
        }
        Arrays.fill(recent, null);
    }

    /** The number of indices for which it holds memory. */
    long capacity() {
        return (long) blocks.size() * BLOCK;
    }
}
