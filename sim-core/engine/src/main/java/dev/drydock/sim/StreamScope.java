package dev.drydock.sim;

import java.util.function.Supplier;

/** Gives each of many like parts random streams of its own, although they all ask for the same names. */
public final class StreamScope {
    private StreamScope() {}

    /** Creates a part whose streams have a prefix. It must ask for all of them while it is created. */
    public static <T> T create(Simulation simulation, String prefix, Supplier<T> part) {
        simulation.streams.prefix(prefix);
        try {
            return part.get();
        } finally {
            simulation.streams.prefix("");
        }
    }
}
