package dev.drydock.sim.trace;

import java.util.Locale;

/**
 * A 64-bit hash over all events of a run, in order: two runs with the same hash behaved the same. Each word is folded
 * in with a multiplication and a rotation, and the result is mixed by SplitMix64's finalizer (Steele, Lea and Flood,
 * 2014).
 */
public final class TraceHash {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long hash = GOLDEN_GAMMA;

    /** Adds a word to the hash. */
    public void fold(long word) {
        hash = Long.rotateLeft((hash ^ word) * 0xbf58476d1ce4e5b9L, 31) + GOLDEN_GAMMA;
    }

    /** Adds a text to the hash. */
    public void fold(String text) {
        foldText(text.length(), text.hashCode());
    }

    /** Adds a text of which only the length and the {@link String#hashCode} are known. */
    public void foldText(int length, int hashCode) {
        fold(((long) length << 32) ^ hashCode);
    }

    /** Returns the hash of everything added so far. */
    public long value() {
        long z = hash;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** Returns the hash as 16 hexadecimal digits. */
    public String text() {
        return String.format(Locale.ROOT, "%016x", value());
    }
}
