package dev.drydock.check.explore;

import dev.drydock.protocol.hash.SplitMix;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A set of 64-bit fingerprints, in 12 to 24 bytes for each. It is divided into many tables, so that growing needs little
 * extra memory. Any number of threads may read it while none adds.
 */
final class Seen {
    private static final int TABLE_BITS = 8;

    private final long[][] tables = new long[1 << TABLE_BITS][16];
    private final int[] sizes = new int[1 << TABLE_BITS];

    /** Spreads a number over all bits: the last step of SplitMix64. */
    static long mix(long number) {
        return SplitMix.mix(number + SplitMix.GOLDEN_GAMMA);
    }

    boolean contains(long print) {
        long[] table = tables[tableOf(print)];
        return table[slot(table, print)] != 0;
    }

    /**
     * Adds those of the first fingerprints that belong to one of some parts, and sets the bit of each that was new. Each
     * part can be added to by another thread.
     */
    void addAll(long[] prints, int count, int part, int parts, BitSet news) {
        for (int word = 0; 64 * word < count; word++) {
            long own = 0;
            for (int bit = Math.min(64, count - 64 * word) - 1; bit >= 0; bit--) {
                own = (own << 1) | oneIfEqual(partOf(prints[64 * word + bit], parts), part);
            }
            // Most are found at once. No branch depends on these reads, so the processor waits for all of them
            // together.
            long unknown = 0;
            for (long left = own; left != 0; left &= left - 1) {
                long print = prints[64 * word + Long.numberOfTrailingZeros(left)];
                long[] table = tables[tableOf(print)];
                long difference = table[(int) print & (table.length - 1)] ^ stored(print);
                unknown |= Long.lowestOneBit(left) & ((difference | -difference) >> 63);
            }
            for (long left = unknown; left != 0; left &= left - 1) {
                int place = 64 * word + Long.numberOfTrailingZeros(left);
                if (add(prints[place])) {
                    news.set(place);
                }
            }
        }
    }

    /** Returns the part of a fingerprint, from 0. All fingerprints of a table belong to the same part. */
    private static int partOf(long print, int parts) {
        return (tableOf(print) * parts) >>> TABLE_BITS;
    }

    /** Compares two numbers that are not negative without a branch, which the processor could not predict. */
    private static int oneIfEqual(int one, int other) {
        return ((one ^ other) - 1) >>> 31;
    }

    /** Adds a fingerprint, and returns true if it is new. */
    boolean add(long print) {
        int which = tableOf(print);
        long[] table = tables[which];
        int slot = slot(table, print);
        if (table[slot] != 0) {
            return false;
        }
        table[slot] = stored(print);
        if (++sizes[which] > table.length - table.length / 3 - 1) {
            long[] larger = new long[2 * table.length];
            for (long each : table) {
                if (each != 0) {
                    larger[slot(larger, each)] = each;
                }
            }
            tables[which] = larger;
        }
        return true;
    }

    /** The size of its tables. */
    long bytes() {
        return Arrays.stream(tables).mapToLong(table -> 8L * table.length).sum();
    }

    private static int tableOf(long print) {
        return (int) (print >>> (64 - TABLE_BITS));
    }

    /** Sets a bit that the table implies, since 0 marks a free slot. */
    private static long stored(long print) {
        return print | Long.MIN_VALUE;
    }

    private static int slot(long[] table, long print) {
        long wanted = stored(print);
        int slot = (int) print & (table.length - 1);
        while (table[slot] != 0 && table[slot] != wanted) {
            slot = (slot + 1) & (table.length - 1);
        }
        return slot;
    }
}
