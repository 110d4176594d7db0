package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/** The load that clients put on a group of nodes. */
@About("the clients")
public record WorkloadSpec(
        @About(value = "Where the clients are and which nodes they ask.", byDefault = "{}")
        ClientSpec clients,

        @About(value = "When operations start.", byDefault = "{ poisson: 100/s }")
        ArrivalSpec arrivals,

        @About(
                value = "What the operations do; the shares add up to 100%.",
                byDefault = "{ read: 50%, write: 45%, cas: 5% }")
        OperationMix operations,

        @About(value = "The keys that they use.", byDefault = "{ zipf: { count: 1000, exponent: 0.99 } }")
        KeySpec keys,

        @About(
                value = "Approximate size of a written value; larger where values would not be unique otherwise.",
                key = "valueSize",
                byDefault = "8B",
                unit = Unit.BYTES)
        @Range(min = 1, max = 1 << 20)
        int valueBytes,

        @About(value = "How long one attempt may take; then the same request goes to another node.", byDefault = "2s")
        @Range(above = 0)
        long timeoutNanos,

        @About(
                value = "How long after its intended start an operation is given up, with an unknown outcome; at least"
                        + " timeout.",
                byDefault = "10s")
        long giveUpNanos) {
    public WorkloadSpec {
        Bounds.check(WorkloadSpec.class, clients, arrivals, operations, keys, valueBytes, timeoutNanos, giveUpNanos);
        if (giveUpNanos < timeoutNanos) {
            throw new IllegalArgumentException("giveUp must be at least timeout, the duration of one attempt");
        }
    }

    /** Returns the same load from other clients. */
    public WorkloadSpec with(ClientSpec others) {
        return new WorkloadSpec(others, arrivals, operations, keys, valueBytes, timeoutNanos, giveUpNanos);
    }

    /** Returns the same load on other keys. */
    public WorkloadSpec with(KeySpec others) {
        return new WorkloadSpec(clients, arrivals, operations, others, valueBytes, timeoutNanos, giveUpNanos);
    }
}
