package dev.drydock.protocol.hash;

/**
 * The mixer and the constants of SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom number generators",
 * 2014). Every random number and every trace hash depends on them.
 */
public final class SplitMix {
    /** 2^64 divided by the golden ratio, and odd: its multiples spread consecutive numbers evenly. */
    public static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** The first multiplier of {@link #mix}, for hashes with steps of their own. */
    public static final long FIRST_MULTIPLIER = 0xbf58476d1ce4e5b9L;

    /** The second multiplier of {@link #mix}. */
    public static final long SECOND_MULTIPLIER = 0x94d049bb133111ebL;

    private SplitMix() {}

    /** Mixes all 64 bits. Different numbers give different results, and 0 gives 0. */
    public static long mix(long bits) {
        long mixed = (bits ^ (bits >>> 30)) * FIRST_MULTIPLIER;
        mixed = (mixed ^ (mixed >>> 27)) * SECOND_MULTIPLIER;
        return mixed ^ (mixed >>> 31);
    }

    /** Undoes {@link #mix}. */
    public static long unmix(long z) {
        z = (z ^ (z >>> 31) ^ (z >>> 62)) * 0x319642b2d24d8ec3L;
        z = (z ^ (z >>> 27) ^ (z >>> 54)) * 0x96de1b173f119089L;
        return z ^ (z >>> 30) ^ (z >>> 60);
    }
}
