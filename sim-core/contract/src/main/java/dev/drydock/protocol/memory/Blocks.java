package dev.drydock.protocol.memory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds what an invariant remembers about the indices of a log, in blocks of consecutive indices. A block is forgotten
 * when all of its indices are out of {@link Reach}.
 *
 * @param <B> a block, such as an array with an element for each index
 */
public final class Blocks<B> {
    private static final int RECENT = 4;

    private final int bits;

    /** The blocks by their first index. */
    private final Map<Long, B> blocks = new TreeMap<>();

    /** Blocks that were used lately, by the low bits of their numbers, which saves most lookups; some may be null. */
    private final transient Object[] recent = new Object[RECENT];

    private final transient long[] recentNumbers = new long[RECENT];

    /** @param size the number of indices in a block; a power of two */
    public Blocks(int size) {
        bits = Integer.numberOfTrailingZeros(size);
    }

    /** Returns the block with an index, or null. Within it, the index has the position {@code index % size}. */
    @SuppressWarnings("unchecked") // only blocks are stored
    public B find(long index) {
        long number = index >> bits;
        int place = (int) number & (RECENT - 1);
        if (recent[place] == null || recentNumbers[place] != number) {
            recent[place] = blocks.get(number << bits);
            recentNumbers[place] = number;
        }
        return (B) recent[place];
    }

    /** Adds the block for an index that has none, and returns it. */
    public B add(long index, B block) {
        blocks.put((index >> bits) << bits, block);
        return block;
    }

    /** Forgets the blocks that no node can get to. */
    public void keepOnly(Reach reach) {
        for (Long first : new ArrayList<>(blocks.keySet())) {
            if (!reach.includesAny(first, first + (1L << bits) - 1)) {
                blocks.remove(first);
            }
        }
        Arrays.fill(recent, null);
    }

    /** Returns the number of indices for which it holds memory. */
    public long capacity() {
        return (long) blocks.size() << bits;
    }
}
