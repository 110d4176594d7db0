package dev.drydock.scenario;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omissions;
import dev.drydock.manifest.ReplicaReset;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names what a run ignores in the Compose files or manifests of its scenario, if that can change its answer. */
public final class IgnoredInFiles {
    private IgnoredInFiles() {}

    /** Returns whole sentences, each once for all variants. */
    public static List<String> warnings(List<Scenario> variants) {
        List<String> others = variants.stream()
                .flatMap(variant -> deployed(variant).stream())
                .map(deployed -> deployed.orchestrators().getFirst())
                .filter(chosen -> !chosen.name().equals("kubernetes"))
                .map(chosen -> chosen.policy().orElse(chosen.name()))
                .distinct()
                .toList();
        Set<String> warnings = new LinkedHashSet<>();
        for (Scenario variant : variants) {
            deployed(variant).filter(deployed -> deployed.files().isPresent()).ifPresent(deployed -> {
                Omissions omissions = omissions(variant, deployed);
                List<Imported> files = Stream.concat(
                                deployed.files().stream(), updates(deployed).flatMap(update -> update.to().stream()))
                        .map(DeployedFiles::imported)
                        .toList();
                List<MachineSpec> used = deployed.hardware(variant.machines())
                        .map(MachinesSpec::machines)
                        .orElse(List.of());
                warnings.addAll(omissions.in(files.stream()
                        .flatMap(each -> each.omissionsOn(used).stream())
                        .toList()));
                warnings.addAll(omissions.under(others, files.getFirst().workloads()));
                warnings.addAll(unapplied(deployed));
                warnings.addAll(leftAlone(deployed));
            });
        }
        return List.copyOf(warnings);
    }

    private static Optional<Deployed> deployed(Scenario variant) {
        return variant.nodes().flatMap(Nodes::deployed);
    }

    private static Stream<Deployed.What.Update> updates(Deployed deployed) {
        return deployed.changes().stream()
                .map(Deployed.Asked::what)
                .filter(Deployed.What.Update.class::isInstance)
                .map(Deployed.What.Update.class::cast);
    }

    /** A scenario in which nothing happens but updates is about the updated workloads; any other is about all. */
    private static Omissions omissions(Scenario variant, Deployed deployed) {
        Set<String> updated = new HashSet<>(
                updates(deployed).map(Deployed.What.Update::workload).toList());
        boolean serves = variant.services().stream()
                .anyMatch(service -> service.servers().containers().isPresent());
        boolean losesMachines = variant.machines()
                        .filter(machines -> !machines.faults().isEmpty())
                        .isPresent()
                || deployed.changes().stream().map(Deployed.Asked::what).anyMatch(Deployed::isOfMachines);
        List<Concern> concerns =
                new ArrayList<>(List.of(Concern.TIMING, updated.isEmpty() ? Concern.ROOM : Concern.UPDATE));
        if (serves) {
            concerns.add(Concern.REQUESTS);
        }
        if (losesMachines) {
            concerns.add(Concern.MACHINES);
        }
        return new Omissions(
                concerns, workload -> updated.isEmpty() || serves || losesMachines || updated.contains(workload));
    }

    /** An update without new files changes only containers, so it does not show what applying the manifest would reset. */
    private static List<String> unapplied(Deployed deployed) {
        Set<String> updated = new HashSet<>(updates(deployed)
                .filter(update -> update.to().isEmpty())
                .map(Deployed.What.Update::workload)
                .toList());
        return deployed.files().orElseThrow().imported().workloads().stream()
                .filter(workload -> updated.contains(workload.name()))
                .flatMap(workload -> ReplicaReset.of(workload, workload)
                        .filter(reset -> reset != workload.replicas())
                        .map(reset -> Visible.of("This updates only the containers of " + workload.name()
                                + ", as kubectl set image does; kubectl apply" + " would also reset its replicas from "
                                + workload.replicas() + " to " + reset + "."))
                        .stream())
                .toList();
    }

    /** Names pods that an update does not touch, although its name suggests it. */
    private static List<String> leftAlone(Deployed deployed) {
        Imported imported = deployed.files().orElseThrow().imported();
        List<WorkloadSpec> all = imported.workloads();
        List<String> sentences = new ArrayList<>();
        updates(deployed)
                .forEach(update -> update.to().map(to -> to.imported().workloads()).orElse(all).stream()
                        .filter(workload -> workload.name().equals(update.workload()))
                        .flatMap(workload -> workload.kube().stream())
                        .forEach(terms -> {
                            int partition = terms.rollout().partition();
                            if (partition > 0) {
                                sentences.add("Because of its partition, the update of " + update.workload()
                                        + " leaves its pods with a number below " + partition + " as they are.");
                            }
                            if (update.to().isEmpty()) {
                                all.stream()
                                        .filter(other ->
                                                isNamesake(imported, other, update.workload(), terms.namespace()))
                                        .forEach(other -> sentences.add(update.workload()
                                                + " is the one in the namespace "
                                                + terms.namespace() + "; that in "
                                                + other.kube().orElseThrow().namespace()
                                                + " is called " + other.name() + "."));
                            }
                        }));
        return sentences.stream().map(Visible::of).toList();
    }

    /** Returns true if a workload of another namespace has this name in its manifest. */
    private static boolean isNamesake(Imported imported, WorkloadSpec other, String name, String namespace) {
        return name.equals(imported.originalNames().get(other.name()))
                && other.kube()
                        .filter(terms -> !terms.namespace().equals(namespace))
                        .isPresent();
    }
}
