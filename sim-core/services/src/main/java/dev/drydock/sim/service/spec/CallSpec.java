package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.Optional;

/**
 * A request to one service calls another one.
 *
 * @param count each request goes to the server that the balancers there choose
 * @param need all when empty
 */
public record CallSpec(
        @About(value = "The service that is called, or the queue that is published to.", example = "db")
        String service,

        @About(value = "Number of requests sent there.", key = "fanOut", byDefault = "1") @Range(min = 1, max = 100_000)
        int count,

        @About(value = "Number of them that must succeed. Default: all.", example = "2") @Range(min = 1)
        Optional<Integer> need) {

    public CallSpec {
        Bounds.check(CallSpec.class, service, count, need);
        need = checked(need, count);
    }

    public CallSpec(String service, int count, int need) {
        this(service, count, Optional.of(need));
    }

    /** Returns the number of requests that must succeed. */
    public int needed() {
        return need.orElse(count);
    }

    /** Returns the number of answers needed, empty if that is all of them. */
    static Optional<Integer> checked(Optional<Integer> need, int count) {
        if (need.isPresent() && need.get() > count) {
            throw new IllegalArgumentException(
                    "need must be at most the number of requests, " + count + ", not " + need.get());
        }
        return need.filter(number -> number < count);
    }
}
