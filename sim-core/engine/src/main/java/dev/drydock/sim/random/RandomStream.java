package dev.drydock.sim.random;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.hash.SplitMix;

/**
 * A stream of random numbers: xoroshiro128++ (Blackman and Vigna, "Scrambled Linear Pseudorandom Number Generators",
 * 2021), seeded by SplitMix64. Integer arithmetic only, so it is the same on every machine.
 */
public final class RandomStream implements Randomness {
    private long s0;
    private long s1;

    public RandomStream(long seed) {
        reset(seed);
    }

    /** Creates a stream in this state of xoroshiro128++; not both words may be 0. */
    RandomStream(long s0, long s1) {
        this.s0 = s0;
        this.s1 = s1;
    }

    /** Resets the stream to the start of the stream with this seed. */
    public void reset(long seed) {
        s0 = mix(seed + SplitMix.GOLDEN_GAMMA);
        s1 = mix(seed + 2 * SplitMix.GOLDEN_GAMMA);
        if ((s0 | s1) == 0) {
            s0 = SplitMix.GOLDEN_GAMMA;
        }
    }

    /** Makes this stream give the numbers that another will give next. */
    public void follow(RandomStream other) {
        s0 = other.s0;
        s1 = other.s1;
    }

    /**
     * Mixes all 64 bits, with different results for different numbers: SplitMix64's finalizer (Steele, Lea and Flood,
     * 2014).
     */
    public static long mix(long z) {
        return SplitMix.mix(z);
    }

    /** Returns the number of which this is the {@link #mix}. */
    public static long unmix(long z) {
        return SplitMix.unmix(z);
    }

    /** Uniform over all 64-bit values. */
    @Override
    public long nextLong() {
        long a = s0;
        long b = s1;
        long result = Long.rotateLeft(a + b, 17) + a;
        b ^= a;
        s0 = Long.rotateLeft(a, 49) ^ b ^ (b << 21);
        s1 = Long.rotateLeft(b, 28);
        return result;
    }

    /** Uniform in [0, 1), a multiple of 2^-53. */
    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    /**
     * Uniform in [0, bound) without bias (Lemire, "Fast Random Integer Generation in an Interval", 2019).
     *
     * @param bound at least 1
     */
    public long nextLong(long bound) {
        if (bound < 1) {
            throw new IllegalArgumentException("a bound must be at least 1, not " + bound);
        }
        long x = nextLong();
        long low = x * bound;
        if (Long.compareUnsigned(low, bound) < 0) {
            long threshold = Long.remainderUnsigned(-bound, bound);
            while (Long.compareUnsigned(low, threshold) < 0) {
                x = nextLong();
                low = x * bound;
            }
        }
        return Math.unsignedMultiplyHigh(x, bound);
    }

    /** Uniform in [0, bound). */
    @Override
    public int nextInt(int bound) {
        return (int) nextLong(bound);
    }

    /**
     * Uniform in [min, max], both included.
     *
     * @throws IllegalArgumentException if the range is empty or holds 2^63 numbers or more
     */
    @Override
    public long nextBetween(long min, long max) {
        if (max < min || max - min + 1 < 1) {
            throw new IllegalArgumentException("a range must hold 1 to 2^63 - 1 numbers, not " + min + " to " + max);
        }
        return min == max ? min : min + nextLong(max - min + 1);
    }

    /** True with this probability. */
    @Override
    public boolean nextBoolean(double probability) {
        return nextDouble() < probability;
    }

    /** Exponential with mean 1. */
    @Override
    public double nextExponential() {
        return Ziggurat.exponential(this);
    }

    /** Normal with mean 0 and standard deviation 1. */
    public double nextGaussian() {
        return Ziggurat.normal(this);
    }
}
