package dev.drydock.sim.random;

import java.util.HashMap;
import java.util.Map;

/**
 * Independent random streams of one seed. Each has a name ({@code network}, {@code node/n3} ...), so that an additional
 * draw from one stream changes no other.
 */
public final class RandomStreams {
    private final long seed;
    private final Map<String, RandomStream> streams = new HashMap<>();
    private String prefix = "";

    public RandomStreams(long seed) {
        this.seed = seed;
    }

    /** Returns the stream with this name; the same object for the same name. */
    public RandomStream stream(String name) {
        return streams.computeIfAbsent(
                prefix.isEmpty() ? name : prefix + name, n -> new RandomStream(RandomStream.mix(seed ^ hash(n))));
    }

    /** Puts this before the names of the streams that are asked for from now on. */
    public void prefix(String text) {
        prefix = text;
    }

    /** FNV-1a, 64 bits, over the name's UTF-16 units. */
    private static long hash(String name) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
        }
        return RandomStream.mix(hash);
    }
}
