package dev.drydock.sim.workload;

/** A text for each key that has one. Its memory grows with the keys in use, and a look-up allocates nothing. */
final class KeyTexts {
    /** 2^32 divided by the golden ratio: its multiples spread consecutive keys evenly. */
    private static final int SPREAD = 0x9E3779B9;

    /** A hash table with linear probing, at most half full; a place without a text is free. */
    private int[] keys = new int[16];

    private String[] texts = new String[keys.length];
    private int count;

    /** Returns the text of a key; null if it has none. */
    String get(int key) {
        return texts[place(key)];
    }

    /** Sets the text of a key, which must not be null. */
    void put(int key, String text) {
        int place = place(key);
        if (texts[place] == null) {
            keys[place] = key;
            count++;
        }
        texts[place] = text;
        if (2 * count > keys.length) {
            grow();
        }
    }

    private int place(int key) {
        int mask = keys.length - 1;
        int place = (key * SPREAD) >>> Integer.numberOfLeadingZeros(mask);
        while (texts[place] != null && keys[place] != key) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private void grow() {
        int[] oldKeys = keys;
        String[] oldTexts = texts;
        keys = new int[2 * oldKeys.length];
        texts = new String[keys.length];
        count = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldTexts[i] != null) {
                put(oldKeys[i], oldTexts[i]);
            }
        }
    }
}
