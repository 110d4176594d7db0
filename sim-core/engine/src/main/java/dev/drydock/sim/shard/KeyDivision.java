package dev.drydock.sim.shard;

import dev.drydock.protocol.hash.SplitMix;
import java.util.Arrays;

/**
 * Which shard has which key. Both are numbered from 0.
 *
 * @param keys number of keys that clients draw from; 0 if each client has its own
 * @param ranges true for equally long ranges of neighbouring keys, false for a hash
 */
public record KeyDivision(int shards, int keys, boolean ranges) {
    /** With more keys than this, all shards are taken to have equally many. */
    private static final int MOST_COUNTED = 1 << 22;

    /** Returns the shard of a key. Clients' own keys beyond the ranges go to the shards in turn. */
    public int shardOf(int key) {
        if (!ranges) {
            return (int)
                    (((SplitMix.mix((key + 1L) * SplitMix.GOLDEN_GAMMA) >>> Integer.SIZE) * shards) >>> Integer.SIZE);
        }
        return key < keys ? (int) ((long) key * shards / keys) : key % shards;
    }

    /** Returns the shard of a key with a name such as {@code k7}. */
    public int shardOf(String key) {
        return shardOf(Integer.parseInt(key.substring(1)));
    }

    /** Returns the share of the keys that each shard has. */
    public double[] shares() {
        double[] shares = new double[shards];
        if (keys == 0 || keys > MOST_COUNTED) {
            Arrays.fill(shares, 1.0 / shards);
            return shares;
        }
        for (int key = 0; key < keys; key++) {
            shares[shardOf(key)]++;
        }
        Arrays.setAll(shares, shard -> shares[shard] / keys);
        return shares;
    }
}
