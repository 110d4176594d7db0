package dev.drydock.protocol.hash;

/** The 64-bit hashes of the keys of requests, in simulations and in live runs. */
public final class KeyHash {
    private KeyHash() {}

    /** Returns the hash of a key by its rank, from 0. */
    public static long of(int rank) {
        return SplitMix.mix(SplitMix.mix(rank + 1L));
    }

    /** Returns the rank of a key by its hash; -1 for the key of a request that has its own. */
    public static int rank(long key) {
        long rank = SplitMix.unmix(SplitMix.unmix(key)) - 1;
        return rank >= 0 && rank < Integer.MAX_VALUE ? (int) rank : -1;
    }

    /** Returns the key of a part of a request: the first has the key of the whole, the others have their own. */
    public static long ofPart(long key, int number) {
        return number == 0 ? key : SplitMix.mix(key + number * SplitMix.GOLDEN_GAMMA);
    }

    /** Returns the balancer of a key, from 0. It uses other bits than policies that hash the key. */
    public static int balancer(long key, int count) {
        return (int) Math.unsignedMultiplyHigh(key * SplitMix.GOLDEN_GAMMA, count);
    }
}
