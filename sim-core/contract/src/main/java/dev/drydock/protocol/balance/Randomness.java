package dev.drydock.protocol.balance;

/** A stream of random numbers, provided by the driver. */
public interface Randomness {

    /** Returns a uniformly distributed 64-bit number. */
    long nextLong();

    /**
     * Returns a uniformly distributed number in [0, bound).
     *
     * @param bound at least 1
     */
    int nextInt(int bound);

    /** Returns a uniformly distributed number in [0, 1). */
    double nextDouble();

    /** Returns an exponentially distributed number with mean 1. */
    double nextExponential();

    /**
     * Returns a uniformly distributed number in [min, max], both included.
     *
     * @param max at least {@code min}, and less than 2^63 above it
     */
    default long nextBetween(long min, long max) {
        return min == max ? min : min + Math.unsignedMultiplyHigh(nextLong(), max - min + 1);
    }

    /** Returns true with the given probability. */
    default boolean nextBoolean(double probability) {
        return nextDouble() < probability;
    }
}
