package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.record.Cause;
import java.util.Optional;

/**
 * What one metric of an autoscaler calls for.
 *
 * @param why the metric's value and its target, for the timeline
 * @param warm the number that it would call for if no pod were warming up
 * @param blind what hides a part of the load from it, if that keeps it from calling for more replicas
 * @param capped what does so although it calls for more
 */
record Opinion(
        ReplicaProposal proposal,
        String why,
        ScalingRules.Metric metric,
        int warm,
        Optional<Cause> blind,
        Optional<Cause> capped) {
    /** Creates the opinion of a metric on which warming up has no effect. */
    Opinion(ReplicaProposal proposal, String why, ScalingRules.Metric metric, Optional<Cause> blind) {
        this(proposal, why, metric, proposal.replicas().orElse(0), blind, Optional.empty());
    }

    static Opinion none(String reason, ScalingRules.Metric metric) {
        return new Opinion(ReplicaProposal.none(reason), "", metric, Optional.empty());
    }

    /** Returns the number that it calls for; -1 if the metric has no value. */
    int replicas() {
        return proposal.replicas().orElse(-1);
    }
}
