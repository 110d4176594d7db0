package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.OperationMix;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.Optional;

/**
 * A request to one service calls another one, or the group.
 *
 * @param count each request goes to the server that the balancers there choose
 * @param need all when empty
 * @param operations in a {@link ServicesSpec}, present exactly for calls to the group
 */
public record CallSpec(
        @About(
                value = "The service that is called, the queue that is published to, or group for the consensus group.",
                example = "db")
        String service,

        @About(value = "Number of requests sent there.", key = "fanOut", byDefault = "1") @Range(min = 1, max = 100_000)
        int count,

        @About(value = "Number of them that must succeed. Default: all.", example = "2") @Range(min = 1)
        Optional<Integer> need,

        @About(
                value = "For the group: what the operations do. Default: 50% read, 45% write, 5% cas.",
                example = "{ write: 100% }")
        Optional<OperationMix> operations,

        @About(
                value =
                        "For the group: the keys that they use. Default: the request's own key if its traffic has keys, otherwise the default of workload.keys.",
                example = "{ uniform: 1000 }")
        Optional<KeySpec> keys,

        @About(
                value =
                        "For the group: timeouts, retries and the like of each server; every attempt is a new operation. Default: one operation, which ends by workload.giveUp.",
                example = "{ timeout: 1s, retries: { most: 3 } }")
        Optional<CallerFactory> caller) {
    /** The name that means the consensus group, unless a service or a queue has it. */
    public static final String GROUP = "group";

    public CallSpec {
        Bounds.check(CallSpec.class, service, count, need, operations, keys, caller);
        need = checked(need, count);
    }

    /** Returns true if it calls the consensus group. That is known only for the services of a {@link ServicesSpec}. */
    public boolean toGroup() {
        return operations.isPresent();
    }

    /** Returns the same as a call to the consensus group. */
    CallSpec ofGroup() {
        return new CallSpec(
                service,
                count,
                need,
                operations.or(() -> Optional.of(WorkloadSpec.ONLY_CALLS.operations())),
                keys,
                caller);
    }

    /** Returns the number of requests that must succeed. */
    public int needed() {
        return need.isPresent() ? need.get() : count;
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
