package dev.drydock.orchestrator.kube.scheduling;

/**
 * A pod on a node.
 *
 * @param id identifies the pod
 * @param startNanos time of its start
 * @param isTerminating true if it has been deleted and has not ended yet; spreads do not count it
 */
public record PlacedPod(long id, PodClass kind, long startNanos, boolean isTerminating) {

    /** Creates a pod that has not been deleted. */
    public PlacedPod(long id, PodClass kind, long startNanos) {
        this(id, kind, startNanos, false);
    }

    int priority() {
        return kind.terms().priority();
    }
}
