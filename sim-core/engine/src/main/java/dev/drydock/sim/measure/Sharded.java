package dev.drydock.sim.measure;

import java.util.OptionalInt;

/** A {@link Part} that may consist of shards. */
public interface Sharded {
    /** Returns the index of the shard whose protocol threw this; empty if none did. */
    OptionalInt shardOf(Throwable thrown);

    /** Asks the group among the parts of a trial that has ended with this exception. */
    static OptionalInt shardOf(Throwable thrown, Iterable<Part> parts) {
        for (Part part : parts) {
            if (part instanceof Sharded sharded) {
                return sharded.shardOf(thrown);
            }
        }
        return OptionalInt.empty();
    }
}
