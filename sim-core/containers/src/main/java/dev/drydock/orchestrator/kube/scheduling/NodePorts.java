package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;

/** Refuses nodes on which a port of the pod is taken (plugins/nodeports). */
final class NodePorts implements Filter {
    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        return !pod.terms().ports().isEmpty();
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        return node.takes(pod.terms().ports()) ? null : "node(s) didn't have free ports for the requested pod ports";
    }

    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        return event instanceof PodDeleted deleted
                && pod.terms().ports().clashWith(deleted.pod().terms().ports()).isPresent();
    }
}
