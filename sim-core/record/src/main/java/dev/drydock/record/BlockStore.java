package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;

/** Holds blocks of numbers that are written once, in memory or in a file. Safe for use by several threads. */
public interface BlockStore {
    /** Takes a block, which the caller no longer changes, and returns its address. */
    long put(long[] block);

    /** Returns the block at an address; the caller must not change it. */
    long[] get(long address, int length);

    /** Returns a store that keeps its blocks in memory. */
    static BlockStore inMemory() {
        List<long[]> blocks = new ArrayList<>();
        return new BlockStore() {
            @Override
            public synchronized long put(long[] block) {
                blocks.add(block);
                return blocks.size() - 1L;
            }

            @Override
            public synchronized long[] get(long address, int length) {
                return blocks.get((int) address);
            }
        };
    }
}
