package dev.drydock.sim.service.traffic;

import dev.drydock.protocol.hash.KeyHash;
import dev.drydock.protocol.hash.SplitMix;

/** The random properties of a request to a service. One object is reused for all requests. */
public final class RequestDraw {
    /** Work in nanoseconds of a core of speed 1. */
    public long work;
    /** Hash of its key. */
    public long key;
    /** 0 is served first. */
    public int priority;
    /** Seed of the draws for its parts, so that these do not depend on the policies of services. */
    public long seed;

    /** Returns the seed of a part, numbered from 0, of the request or part with this seed. */
    public static long part(long seed, int number) {
        return SplitMix.mix(seed + (number + 1) * SplitMix.GOLDEN_GAMMA);
    }

    /** Returns the key of a part: the first has the key of the whole, the others have their own. */
    public static long keyOfPart(long key, int number) {
        return KeyHash.ofPart(key, number);
    }
}
