package dev.drydock.record.edn;

import java.util.Arrays;

/**
 * The values of texts that occurred recently, found by their characters. A history repeats a few words and vectors many
 * times; each is decoded and stored once. A text replaces any other in its slot, so no input can make reading slow.
 */
final class WordCache {
    /** Longer texts are not kept. */
    static final int LONGEST = 64;

    private final char[][] texts;
    private final EdnValue[] values;
    private final int shift;

    /** @param most bounds the number of slots */
    WordCache(int most) {
        int slots = Integer.highestOneBit(Math.max(2, most));
        texts = new char[slots][];
        values = new EdnValue[slots];
        shift = Integer.numberOfLeadingZeros(slots - 1);
    }

    /** Returns the slot for a text with this hash code. */
    int slot(int hash) {
        return (hash * 0x9E3779B9) >>> shift;
    }

    /** Returns the value of a text; null if its slot has another. */
    EdnValue get(int slot, char[] buffer, int from, int length) {
        char[] text = texts[slot];
        if (text == null || text.length != length) {
            return null;
        }
        for (int i = 0; i < text.length; i++) {
            if (text[i] != buffer[from + i]) {
                return null;
            }
        }
        return values[slot];
    }

    /** Stores the value of a text, and returns it. */
    EdnValue put(int slot, char[] buffer, int from, int length, EdnValue value) {
        if (length <= LONGEST) {
            texts[slot] = Arrays.copyOfRange(buffer, from, from + length);
            values[slot] = value;
        }
        return value;
    }
}
