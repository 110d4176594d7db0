package dev.drydock.check;

import dev.drydock.protocol.hash.SplitMix;
import java.util.Arrays;

/**
 * The configurations of a search from which no order was found (Lowe, "Testing for linearizability", 2017). A
 * configuration consists of words that must be equal, followed by a set of optional operations that are used up. If
 * there is no order, there is none with more of them used up either, so a set covers all its supersets.
 *
 * <p>Stored as an open hash table in one array. When the table is full, nothing more is added, and of many sets for the
 * same words only the latest are compared; the search is then slower, but still correct.
 */
final class DeadConfigurations {
    private static final int MOST_COMPARED = 256;

    /**
     * Length of an entry's header: its hash, the number of words that must be equal, the previous entry with the same
     * words.
     */
    private static final int HEADER = 3;

    private final long[] scratch;
    private final int setLength;
    private int most = 1 << 22;
    private long[] words = new long[64];
    private int used = HEADER;
    private int[] table = new int[16];
    /** Number of used slots. */
    private int taken;

    private int length;

    /**
     * @param longest upper bound of the number of words that must be equal
     * @param setLength number of words in the set
     */
    DeadConfigurations(int longest, int setLength) {
        scratch = new long[longest + setLength];
        this.setLength = setLength;
    }

    /** Sets the maximum number of words; existing entries stay. */
    void setLimit(int limit) {
        most = limit;
    }

    boolean isEmpty() {
        return taken == 0;
    }

    /** Starts a configuration; its words follow with {@link #append}, those of the set last. */
    DeadConfigurations begin() {
        length = 0;
        return this;
    }

    void append(long word) {
        scratch[length++] = word;
    }

    /** Returns true if the appended configuration is known, or one with fewer operations used up. */
    boolean contains() {
        int entry = table[slot(hash())];
        for (int i = 0; entry != 0 && i < MOST_COMPARED; i++) {
            if (covers(entry)) {
                return true;
            }
            entry = (int) words[entry + 2];
        }
        return false;
    }

    private boolean covers(int entry) {
        int from = entry + HEADER;
        for (int i = length - setLength; i < length; i++) {
            if ((words[from + i] & ~scratch[i]) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Adds the appended configuration, if there is space. */
    void add() {
        if (used + HEADER + length > most) {
            return;
        }
        long hash = hash();
        int slot = slot(hash);
        if (used + HEADER + length > words.length) {
            words = Arrays.copyOf(words, Math.max(words.length * 2, used + HEADER + length));
        }
        int before = table[slot];
        table[slot] = used;
        words[used] = hash;
        words[used + 1] = length;
        words[used + 2] = before;
        System.arraycopy(scratch, 0, words, used + HEADER, length);
        used += HEADER + length;
        if (before == 0 && ++taken * 2 > table.length) {
            grow();
        }
    }

    private long hash() {
        long hash = length;
        for (int i = 0; i < length - setLength; i++) {
            hash = (hash ^ scratch[i]) * SplitMix.GOLDEN_GAMMA;
            hash ^= hash >>> 29;
        }
        return hash;
    }

    private int slot(long hash) {
        int mask = table.length - 1;
        int slot = (int) (hash ^ (hash >>> 32)) & mask;
        while (table[slot] != 0 && !equalsScratch(table[slot], hash)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private boolean equalsScratch(int entry, long hash) {
        int from = entry + HEADER;
        return words[entry] == hash
                && words[entry + 1] == length
                && Arrays.equals(words, from, from + length - setLength, scratch, 0, length - setLength);
    }

    private void grow() {
        int[] old = table;
        table = new int[old.length * 2];
        int mask = table.length - 1;
        for (int entry : old) {
            if (entry != 0) {
                int slot = (int) (words[entry] ^ (words[entry] >>> 32)) & mask;
                while (table[slot] != 0) {
                    slot = (slot + 1) & mask;
                }
                table[slot] = entry;
            }
        }
    }
}
