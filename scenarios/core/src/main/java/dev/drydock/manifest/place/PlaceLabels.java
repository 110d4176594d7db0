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
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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
                            && all.stream().noneMatch(each -> isChosen(each, workload, term))) {
                        notes.add("Not placed: " + workload.name() + ". It must run beside pods with " + described(term)
                                + ", but the files deploy none; add the file that does.");
                    }
                }
            }
        }
        return notes.stream().distinct().toList();
    }

    /** Returns true if a term of one workload selects the pods of another. */
    static boolean isChosen(WorkloadSpec other, WorkloadSpec by, PodTerm term) {
        SortedMap<String, String> labels = new TreeMap<>(other.labels());
        String namespace = other.kube().orElse(KubeTerms.DEFAULT).namespace();
        labels.put(PodTerm.NAMESPACE, namespace);
        boolean anywhere = term.selector().stream().anyMatch(each -> each.key().equals(PodTerm.NAMESPACE));
        boolean near =
                anywhere || namespace.equals(by.kube().orElse(KubeTerms.DEFAULT).namespace());
        return near && Labels.match(own(term), labels);
    }

    /** Requirements except those that compare pods with the one being placed. */
    private static List<Requirement> own(PodTerm term) {
        return term.selector().stream()
                .filter(each -> each.operator() != Operator.OWN && each.operator() != Operator.NOT_OWN)
                .toList();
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
