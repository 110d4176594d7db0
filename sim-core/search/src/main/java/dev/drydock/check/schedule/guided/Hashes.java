package dev.drydock.check.schedule.guided;

import dev.drydock.protocol.hash.SplitMix;

/** Hashes that are equal on every machine and in every run. */
final class Hashes {
    private Hashes() {}

    /** Returns the hash of a sequence with one more value. */
    static long with(long hash, long value) {
        long mixed = (hash + SplitMix.GOLDEN_GAMMA) * SplitMix.FIRST_MULTIPLIER + value;
        mixed = (mixed ^ (mixed >>> 29)) * SplitMix.SECOND_MULTIPLIER;
        return mixed ^ (mixed >>> 32);
    }

    static long with(long hash, boolean value) {
        return with(hash, value ? 1 : 0);
    }

    /** Returns the hash of a value's class. */
    static int kind(Object value) {
        return value.getClass().getName().hashCode();
    }

    /** Returns the hash of a text without its digits, so that {@code n1 n2} and {@code n2 n3} are alike. */
    static long shape(String text) {
        long hash = 0;
        for (int place = 0; place < text.length(); place++) {
            char letter = text.charAt(place);
            if (letter < '0' || letter > '9') {
                hash = 31 * hash + letter;
            }
        }
        return hash;
    }
}
