package dev.drydock.manifest.place;

import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands.Missing;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds labels that pending workloads require of machines or other pods and that none has. */
final class PlaceLabels {
    private PlaceLabels() {}

    /** Explains, in a sentence each, which workloads are pending because of missing labels. */
    static List<String> notes(List<PlaceResult> results) {
        List<String> notes = new ArrayList<>(missing(results));
        for (PlaceResult result : results) {
            List<WorkloadSpec> all = result.deployment().workloads();
            Set<String> left = left(result);
            for (WorkloadSpec workload : all) {
                KubeTerms terms = workload.kube().orElse(KubeTerms.DEFAULT);
                for (PodTerm term : terms.affinity().requiredPods()) {
                    if (left.contains(workload.name())
                            && all.stream().noneMatch(each -> Labels.select(term, workload, each))) {
                        notes.add("Not placed: " + workload.name() + ". It must run beside pods with " + described(term)
                                + ", but the files deploy none; add the file that does.");
                    }
                }
            }
        }
        return notes.stream().distinct().toList();
    }

    private static String described(PodTerm term) {
        return String.join(
                ", ",
                term.selector().stream()
                        .map(each -> each.key()
                                + (each.operator() == Operator.IN
                                        ? "=" + String.join("|", each.values())
                                        : " "
                                                + each.operator()
                                                        .name()
                                                        .toLowerCase(Locale.ROOT)
                                                        .replace('_', ' ')))
                        .toList());
    }

    /** Workloads with missing replicas, or with none although they should run on each machine. */
    private static Set<String> left(PlaceResult result) {
        ContainerLayout layout = result.layout();
        Set<String> left = new TreeSet<>(layout.on(ContainerLayout.NOWHERE).stream()
                .map(PlacedReplica::demand)
                .map(Demand::group)
                .toList());
        Set<String> there = layout.replicas().stream()
                .map(PlacedReplica::demand)
                .map(Demand::group)
                .collect(Collectors.toSet());
        result.deployment().workloads().stream()
                .filter(each -> each.kind() == WorkloadSpec.Kind.GLOBAL && !there.contains(each.name()))
                .forEach(each -> left.add(each.name()));
        return left;
    }

    /** One sentence for each missing label; empty if no workload is pending because of one. */
    private static List<String> missing(List<PlaceResult> results) {
        Map<Missing, TreeSet<String>> pending = new LinkedHashMap<>();
        for (PlaceResult result : results) {
            List<MachineSpec> machines = result.deployment().machines().machines();
            Set<String> left = left(result);
            for (WorkloadSpec workload : result.deployment().workloads()) {
                Optional<Missing> label = workload.kube()
                        .filter(terms -> left.contains(workload.name()))
                        .flatMap(terms -> NodeDemands.missing(terms, machines));
                label.ifPresent(each ->
                        pending.computeIfAbsent(each, key -> new TreeSet<>()).add(workload.name()));
            }
        }
        List<String> notes = new ArrayList<>();
        pending.forEach((label, workloads) -> notes.add("Not placed: " + String.join(", ", workloads)
                + ". No machine has the label " + label + "; add it to your Nodes, or "
                + OptionPhrase.MACHINES.text.replace(
                        "%s", "3,labels=" + label.inBraces().replace("'", "\"")) + "."));
        return notes;
    }
}
