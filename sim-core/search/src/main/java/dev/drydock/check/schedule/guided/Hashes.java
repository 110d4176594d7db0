package dev.drydock.check.schedule.guided;

/** Hashes that are equal on every machine and in every run. */
final class Hashes {
    private Hashes() {}

    /** Returns the hash of a sequence with one more value. */
    static long with(long hash, long value) {
        long mixed = (hash + 0x9e3779b97f4a7c15L) * 0xbf58476d1ce4e5b9L + value;
        mixed = (mixed ^ (mixed >>> 29)) * 0x94d049bb133111ebL;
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
