package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/** The keys that operations use. */
@About(value = "keys", example = "{ zipf: { count: 1000, exponent: 0.99 } }, { uniform: 1000 } or { conflicts: 2% }")
public sealed interface KeySpec {
    /** Returns the number of keys that are drawn from; 0 if clients have their own. */
    default int count() {
        return 0;
    }

    @About(value = "This number of keys, all equally popular.", key = "uniform", example = "1000")
    record Uniform(@Range(min = 1) int count) implements KeySpec {
        public Uniform {
            Bounds.check(Uniform.class, count);
        }
    }

    /** The k-th most popular key has a share proportional to 1/k^exponent. YCSB uses 0.99 (Cooper et al., 2010). */
    @About(value = "Popularity by Zipf's law.", key = "zipf", example = "{ count: 1000, exponent: 0.99 }")
    record Zipf(
            @About(value = "Number of keys.", byDefault = "1000") @Range(min = 1)
            int count,

            @About(value = "How unequal their popularity is; 0 makes all keys equal.", byDefault = "0.99")
            @Range(min = 0, max = 100)
            double exponent)
            implements KeySpec {
        public Zipf {
            Bounds.check(Zipf.class, count, exponent);
        }
    }

    /**
     * All clients share one key, and each also has a key of its own (the workload of the EPaxos paper, Moraru et al., 2013).
     */
    @About(
            value =
                    "This share of operations uses one key that all clients share; the others use the client's own key.",
            key = "conflicts",
            example = "2%")
    record Conflicts(
            @About(value = "Share of operations that use the shared key.", unit = Unit.SHARE)
            double share) implements KeySpec {
        public Conflicts {
            Bounds.check(Conflicts.class, share);
        }
    }
}
