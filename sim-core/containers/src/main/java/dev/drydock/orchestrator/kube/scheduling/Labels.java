package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.orchestrator.placement.Selectors;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Toleration;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.SortedMap;

/** Labels, the requirements on them, and taints (apimachinery, pkg/labels/selector.go; api/core/v1, toleration.go). */
public final class Labels {
    /** The only node field that a node affinity can refer to (matchFields). */
    static final String NAME = "metadata.name";

    static final String HOSTNAME = NodeLabels.HOSTNAME;
    static final String ZONE = NodeLabels.ZONE;
    /** Label that distinguishes the pods of a Deployment's ReplicaSets. */
    public static final String POD_TEMPLATE_HASH = "pod-template-hash";
    /** Label that distinguishes the revisions of a StatefulSet or DaemonSet. */
    public static final String CONTROLLER_REVISION_HASH = "controller-revision-hash";

    private Labels() {}

    /**
     * Returns the labels of a node, with its name as the only field that a node affinity can refer to (matchFields).
     */
    public static SortedMap<String, String> of(MachineSpec machine) {
        SortedMap<String, String> labels = NodeLabels.of(machine);
        labels.putIfAbsent(NAME, machine.name());
        return labels;
    }

    /** True if the labels meet all requirements. */
    public static boolean match(List<Requirement> requirements, SortedMap<String, String> labels) {
        for (Requirement requirement : requirements) {
            if (!Selectors.holds(requirement, labels.get(requirement.key()))) {
                return false;
            }
        }
        return true;
    }

    /** True if a node's labels match a term of a node affinity; a term without requirements matches no node. */
    static boolean match(NodeTerm term, SortedMap<String, String> labels) {
        return !term.requirements().isEmpty() && match(term.requirements(), labels);
    }

    /** True if a pod has requirements on nodes' labels. */
    public static boolean selectsNodes(KubeTerms terms) {
        return !terms.nodeSelector().isEmpty()
                || !terms.affinity().requiredNodes().isEmpty();
    }

    /** True if a node's labels meet the pod's node selector and required node affinity. */
    public static boolean select(KubeTerms terms, SortedMap<String, String> labels) {
        for (var each : terms.nodeSelector().entrySet()) {
            if (!each.getValue().equals(labels.get(each.getKey()))) {
                return false;
            }
        }
        List<NodeTerm> required = terms.affinity().requiredNodes();
        return required.isEmpty() || required.stream().anyMatch(term -> match(term, labels));
    }

    /** True if a pod affinity term of one workload selects the pods of another. */
    public static boolean select(PodTerm term, WorkloadSpec of, WorkloadSpec other) {
        return match(
                new OwnLabels(Selectors.labels(of)).in(List.of(term)).getFirst().selector(), Selectors.labels(other));
    }

    /** True if a node's labels meet the node affinity of a volume. */
    public static boolean reach(Claim.Volume volume, SortedMap<String, String> labels) {
        return volume.nodes().isEmpty() || volume.nodes().stream().anyMatch(term -> match(term, labels));
    }

    /** True if the tolerations allow a pod on a node with these taints; PreferNoSchedule is ignored. */
    public static boolean tolerateAll(List<Toleration> tolerations, List<Taint> taints) {
        for (Taint taint : taints) {
            if (taint.effect() != Taint.Effect.PREFER_NO_SCHEDULE && !tolerates(tolerations, taint)) {
                return false;
            }
        }
        return true;
    }

    /** True if one of the tolerations covers a taint. */
    public static boolean tolerates(List<Toleration> tolerations, Taint taint) {
        for (Toleration each : tolerations) {
            boolean effect = each.effect().isEmpty() || each.effect().get() == taint.effect();
            boolean key = each.key().isEmpty() || each.key().equals(taint.key());
            if (effect && key && (each.exists() || each.value().equals(taint.value()))) {
                return true;
            }
        }
        return false;
    }
}
