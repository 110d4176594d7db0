package dev.drydock.record.edn;

import java.util.Arrays;
import java.util.function.Function;

/**
 * A cache of decoded words, found by their characters. A history repeats a few words many times; each is decoded and
 * stored once.
 */
final class WordCache {
    /**
     * Maximum number of probes in the hash table. Words beyond it are decoded each time, so that no input can make
     * reading slow.
     */
    private static final int MOST_TRIES = 32;

    private static final int LONGEST = 64;
    private static final int MOST_WORDS = 1 << 17;

    private final Function<String, EdnValue> decoder;
    private String[] words = new String[1 << 10];
    private EdnValue[] values = new EdnValue[1 << 10];
    private int size;

    /**
     * @param decoder decodes a word that is not in the cache
     */
    WordCache(Function<String, EdnValue> decoder) {
        this.decoder = decoder;
    }

    /**
     * @param hash the hash code of a string with these characters
     */
    EdnValue valueOf(char[] text, int from, int length, int hash) {
        if (length > LONGEST) {
            return decoder.apply(new String(text, from, length));
        }
        int mask = words.length - 1;
        int slot = spread(hash) & mask;
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            String word = words[slot];
            if (word == null) {
                return put(slot, new String(text, from, length));
            }
            if (word.length() == length && same(word, text, from)) {
                return values[slot];
            }
            slot = (slot + 1) & mask;
        }
        return decoder.apply(new String(text, from, length));
    }

    private static int spread(int hash) {
        int mixed = hash * 0x9E3779B9;
        return mixed ^ (mixed >>> 16);
    }

    private static boolean same(String word, char[] text, int from) {
        for (int i = 0; i < word.length(); i++) {
            if (word.charAt(i) != text[from + i]) {
                return false;
            }
        }
        return true;
    }

    private EdnValue put(int slot, String word) {
        EdnValue value = decoder.apply(word);
        if (size >= MOST_WORDS) {
            // Values that are used once would fill the memory; the frequent words come back at once.
            Arrays.fill(words, null);
            Arrays.fill(values, null);
            size = 0;
            return value;
        }
        words[slot] = word;
        values[slot] = value;
        size++;
        if (size * 2 > words.length) {
            grow();
        }
        return value;
    }

    private void grow() {
        String[] oldWords = words;
        EdnValue[] oldValues = values;
        words = new String[oldWords.length * 2];
        values = new EdnValue[oldWords.length * 2];
        int mask = words.length - 1;
        for (int i = 0; i < oldWords.length; i++) {
            if (oldWords[i] != null) {
                int slot = spread(oldWords[i].hashCode()) & mask;
                while (words[slot] != null) {
                    slot = (slot + 1) & mask;
                }
                words[slot] = oldWords[i];
                values[slot] = oldValues[i];
            }
        }
    }
}
