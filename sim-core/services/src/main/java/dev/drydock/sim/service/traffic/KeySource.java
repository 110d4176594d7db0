package dev.drydock.sim.service.traffic;

import dev.drydock.protocol.hash.KeyHash;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.Zipf;
import dev.drydock.sim.workload.KeySpec;
import java.util.Optional;

/** Draws the keys of requests, as well-mixed 64-bit hashes; equal keys have equal hashes. */
public final class KeySource {
    private final RandomStream random;
    private final Zipf zipf;
    private final int count;

    /**
     * @param spec empty if each request has its own key
     */
    KeySource(Optional<KeySpec> spec, RandomStream random) {
        this.random = random;
        this.zipf = spec.isPresent() && spec.get() instanceof KeySpec.Zipf law
                ? new Zipf(law.count(), law.exponent())
                : null;
        this.count = spec.isPresent() && spec.get() instanceof KeySpec.Uniform uniform ? uniform.count() : 0;
    }

    /** Returns the key of the next request. */
    long next() {
        return draw(random);
    }

    /**
     * Fills an array with the keys of the next requests, without using them up.
     *
     * @param spare any stream; it is overwritten
     */
    public void peek(long[] keys, RandomStream spare) {
        spare.follow(random);
        for (int i = 0; i < keys.length; i++) {
            keys[i] = draw(spare);
        }
    }

    private long draw(RandomStream from) {
        if (zipf != null) {
            return hash(zipf.sample(from));
        }
        return count > 0 ? hash(from.nextInt(count)) : from.nextLong();
    }

    /** Returns the hash of a key by its rank, from 0. */
    public static long hash(int rank) {
        return KeyHash.of(rank);
    }

    /** Returns the rank of a key by its {@linkplain #hash hash}; -1 for the key of a request that has its own. */
    public static int rank(long key) {
        return KeyHash.rank(key);
    }
}
