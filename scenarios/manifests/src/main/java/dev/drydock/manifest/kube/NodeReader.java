package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts a Node to a machine: its allocatable resources, labels and taints, and its place according to its topology
 * labels.
 */
final class NodeReader {
    private static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";
    /** Assumed resources of a Node that does not state them: those of a common cloud machine. */
    private static final Resources USUAL = new Resources(4_000, 16L << 30, 100L << 30);

    /** For each label that every kubelet sets: the first Node without it. */
    private final SortedMap<String, Part> lacking = new TreeMap<>();

    /** Warns of labels that pods refer to, and that Nodes have only by assumption. */
    void reportAssumed(List<WorkloadSpec> workloads) {
        List<KubeTerms> terms =
                workloads.stream().flatMap(each -> each.kube().stream()).toList();
        lacking.forEach((label, node) -> {
            if (NodeDemands.asks(terms, label::equals)) {
                node.warn(
                        "a Node lacks the label " + label + ": it is assumed, because every kubelet sets it",
                        Concern.PODS);
            }
        });
    }

    MachineSpec read(Manifest manifest) {
        Part root = manifest.root();
        SortedMap<String, String> labels =
                new TreeMap<>(root.at("metadata").at("labels").map());
        NodeLabels.of(MachineSpec.of("any", USUAL)).keySet().stream()
                .filter(label -> !labels.containsKey(label))
                .forEach(label -> lacking.putIfAbsent(label, root));
        String region = either(labels, "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region");
        String zone = either(labels, "topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone");
        String rack = either(labels, "topology.kubernetes.io/rack", "rack");
        if (manifest.name().equals(labels.get("kubernetes.io/hostname"))) {
            labels.remove("kubernetes.io/hostname");
        }
        return new MachineSpec(
                manifest.name(), capacity(root), labels, taints(manifest.spec()), region, zone, rack, 0, 1, 0);
    }

    private static String either(SortedMap<String, String> labels, String name, String older) {
        return labels.getOrDefault(name, labels.getOrDefault(older, ""));
    }

    private static Resources capacity(Part root) {
        Part status = root.at("status");
        Part capacity = status.at("capacity");
        Part allocatable = status.at("allocatable");
        if (!allocatable.isPresent() && !capacity.isPresent()) {
            root.at("status")
                    .warn(
                            "status.allocatable is missing: 4 cores, 16 GiB of memory and 100 GiB of disk are assumed for the Node",
                            Concern.PODS);
            return USUAL;
        }
        SortedMap<String, Long> all = Needs.amounts(capacity);
        return Needs.resources(allocatable.isPresent() ? Needs.amounts(allocatable) : all);
    }

    private static List<Taint> taints(Part spec) {
        List<Taint> taints = new ArrayList<>();
        for (Part each : spec.at("taints").each()) {
            Optional<Taint.Effect> effect = each.at("effect").choice(SchedulingReader.EFFECTS, Optional.empty());
            if (effect.isEmpty()) {
                each.at("effect").error("a taint must have an effect: NoSchedule, PreferNoSchedule or NoExecute");
            }
            taints.add(new Taint(
                    each.at("key").text(""), each.at("value").text(""), effect.orElse(Taint.Effect.NO_SCHEDULE)));
        }
        boolean marked = taints.stream().anyMatch(taint -> taint.key().equals(UNSCHEDULABLE));
        if (spec.at("unschedulable").truth() && !marked) {
            taints.add(new Taint(UNSCHEDULABLE, "", Taint.Effect.NO_SCHEDULE));
        }
        return taints;
    }
}
