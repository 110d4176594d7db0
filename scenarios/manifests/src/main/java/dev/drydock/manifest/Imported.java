package dev.drydock.manifest;

import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of imported files.
 *
 * @param workloads in the order of the files
 * @param machines Nodes among the manifests
 * @param routes destinations of requests: Services among the manifests, or the names of Compose services
 * @param findings in the order of the files
 * @param originalNames for each workload that was renamed because its name was taken: the name in its manifest
 * @param jobTemplates the pod template of each Job as it is written, by name
 * @param budgets PodDisruptionBudgets among the manifests
 */
public record Imported(
        Origin origin,
        List<WorkloadSpec> workloads,
        List<MachineSpec> machines,
        List<Route> routes,
        List<Finding> findings,
        SortedMap<String, String> originalNames,
        SortedMap<String, String> jobTemplates,
        List<DisruptionBudget> budgets,
        KubeFacts facts) {
    public Imported {
        workloads = List.copyOf(workloads);
        machines = List.copyOf(machines);
        budgets = List.copyOf(budgets);
        routes = List.copyOf(routes);
        findings = List.copyOf(findings);
        originalNames = Collections.unmodifiableSortedMap(new TreeMap<>(originalNames));
        jobTemplates = Collections.unmodifiableSortedMap(new TreeMap<>(jobTemplates));
    }

    /** Returns the result for files from which nothing could be imported. */
    public static Imported empty(Origin origin, List<Finding> findings) {
        return new Imported(
                origin,
                List.of(),
                List.of(),
                List.of(),
                findings,
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                KubeFacts.NONE);
    }

    /** Kinds of imported files. */
    public enum Origin {
        COMPOSE,
        KUBERNETES
    }

    /**
     * A name to which requests can be sent.
     *
     * @param workloads that serve the requests
     */
    public record Route(String name, List<String> workloads, List<Integer> ports) {
        public Route {
            workloads = List.copyOf(workloads);
            ports = List.copyOf(ports);
        }
    }

    /** Returns the same with other findings. */
    public Imported with(List<Finding> others) {
        return new Imported(origin, workloads, machines, routes, others, originalNames, jobTemplates, budgets, facts);
    }

    /**
     * Returns the machines that the workloads run on: the given ones, in the zones that manifests ask for, or else the Nodes.
     *
     * @param given empty if the user describes none
     */
    public List<MachineSpec> runOn(List<MachineSpec> given) {
        return given.isEmpty()
                ? machines
                : NodeDemands.zoned(
                        given,
                        workloads.stream().flatMap(each -> each.kube().stream()).toList());
    }

    /** Returns {@link #omissions()}, with the Nodes if other machines are used. */
    public List<Omission> omissionsOn(List<MachineSpec> used) {
        List<Omission> all = new ArrayList<>(omissions());
        if (!machines.isEmpty() && !machines.equals(used)) {
            all.add(new Omission(
                    "the Nodes in the files",
                    "differ from the " + CountText.of(used.size(), "simulated machine"),
                    Concern.PODS));
        }
        return all;
    }

    /** Returns a new map of the workloads, in their order. */
    public Map<String, WorkloadSpec> byName() {
        Map<String, WorkloadSpec> all = new LinkedHashMap<>();
        workloads.forEach(each -> all.put(each.name(), each));
        return all;
    }

    /** True if there are no errors in the files. */
    public boolean isAccepted() {
        return errors().isEmpty();
    }

    /** What is not simulated and can change an answer; {@link Omissions} selects from it. */
    public List<Omission> omissions() {
        return findings.stream().flatMap(each -> each.omission().stream()).toList();
    }

    /** Returns a message about missing workloads, followed by sentences about what may run the pods instead. */
    public String explaining(String message) {
        List<String> sentences = Omissions.about().in(omissions());
        return sentences.isEmpty()
                ? message
                : message + (message.endsWith("?") ? " " : ". ") + String.join(" ", sentences);
    }

    /** The errors among the findings. */
    public List<Finding> errors() {
        return findings.stream()
                .filter(each -> each.kind() == Finding.Kind.ERROR)
                .toList();
    }
}
