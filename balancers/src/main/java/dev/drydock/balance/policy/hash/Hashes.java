package dev.drydock.balance.policy.hash;

import dev.drydock.protocol.hash.SplitMix;

/** Hash functions with the same results on every machine and all 64 bits well mixed. */
public final class Hashes {
    private static final long FNV_BASIS = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    private Hashes() {}

    /** Returns the hash of a name; different salts give independent hashes. */
    public static long of(String name, long salt) {
        long hash = FNV_BASIS;
        for (int at = 0; at < name.length(); at++) {
            hash = (hash ^ name.charAt(at)) * FNV_PRIME;
        }
        return SplitMix.mix(SplitMix.mix(hash) + salt * SplitMix.GOLDEN_GAMMA);
    }
}
