package dev.drydock.orchestrator.kube.autoscaling;

import java.util.OptionalInt;

/**
 * The number of replicas that one metric calls for.
 *
 * @param replicas empty if the metric has no value
 * @param usage of the ready pods: percent of their requests, or the mean of the metric; of an External metric, its value
 * @param reason why the metric has no value; empty otherwise
 */
public record ReplicaProposal(OptionalInt replicas, long usage, String reason) {

    static ReplicaProposal of(int replicas, long usage) {
        return new ReplicaProposal(OptionalInt.of(replicas), usage, "");
    }

    static ReplicaProposal none(String reason) {
        return new ReplicaProposal(OptionalInt.empty(), 0, reason);
    }
}
