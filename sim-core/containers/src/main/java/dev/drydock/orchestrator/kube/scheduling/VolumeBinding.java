package dev.drydock.orchestrator.kube.scheduling;

/** Refuses nodes that do not match the node affinity of a pod's volumes (plugins/volumebinding). */
final class VolumeBinding implements Filter {
    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        return !pod.terms().claims().isEmpty();
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        return Labels.reachVolumes(pod.terms(), node.labels)
                ? null
                : "node(s) didn't match PersistentVolume's node affinity";
    }

    @Override
    public boolean isResolvable(PodClass pod, NodeInfo node) {
        return false;
    }

    /** Labels of nodes do not change. */
    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        return false;
    }
}
