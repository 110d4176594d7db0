package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;
import dev.drydock.sim.orchestration.Claim;

/** Refuses all nodes while another pod uses a ReadWriteOncePod volume of the pod (plugins/volumerestrictions). */
final class VolumeRestrictions implements Filter {
    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        return !pod.terms().claims().isEmpty()
                && pod.terms().claims().stream().anyMatch(Claim::onePod)
                && nodes.inOrder().stream()
                        .flatMap(node -> node.pods.stream())
                        .anyMatch(other -> clash(pod, other.kind()));
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        return "node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode";
    }

    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        return event instanceof PodDeleted deleted && clash(pod, deleted.pod());
    }

    private static boolean clash(PodClass pod, PodClass other) {
        return pod.terms().namespace().equals(other.terms().namespace())
                && pod.terms().claims().stream()
                        .anyMatch(claim ->
                                claim.onePod() && other.terms().claims().contains(claim));
    }
}
