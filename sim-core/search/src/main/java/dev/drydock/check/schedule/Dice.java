package dev.drydock.check.schedule;

/** Random numbers from a seed, equal on every machine: SplitMix64 (Steele, Lea and Flood, 2014). */
public final class Dice {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long state;

    /** Starts a sequence; equal seeds give equal sequences. */
    public Dice(long seed) {
        state = seed;
    }

    /**
     * Returns a number from 0 to a bound of at least 1, which is excluded; practically uniform for bounds far below
     * 2^64.
     */
    public long below(long bound) {
        return Math.unsignedMultiplyHigh(next(), bound);
    }

    /** See {@link #below(long)}. */
    public int below(int bound) {
        return (int) below((long) bound);
    }

    /** Returns true with probability 1 / {@code times}. */
    boolean onceIn(int times) {
        return below(times) == 0;
    }

    private long next() {
        state += GOLDEN_GAMMA;
        long z = state;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
