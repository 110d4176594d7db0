package dev.drydock.orchestrator.kube.autoscaling;

/**
 * What one metric of an autoscaler calls for.
 *
 * @param why the metric's value and its target, for the timeline
 */
record Opinion(ReplicaProposal proposal, String why) {
    static Opinion none(String reason) {
        return new Opinion(ReplicaProposal.none(reason), "");
    }
}
