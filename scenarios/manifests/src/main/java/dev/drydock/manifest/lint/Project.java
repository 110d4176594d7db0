package dev.drydock.manifest.lint;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.KubeFacts;
import dev.drydock.manifest.QuotaUse;
import dev.drydock.manifest.Target;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.orchestrator.kube.KubernetesPlacement;
import dev.drydock.orchestrator.kube.Luck;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.Scheduler;
import dev.drydock.orchestrator.placement.UpdateRoom;
import dev.drydock.orchestrator.swarm.SwarmFactory;
import dev.drydock.orchestrator.swarm.SwarmPlacement;
import dev.drydock.orchestrator.swarm.SwarmSpec;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The input of the lint rules. */
public final class Project {
    private final Imported imported;
    private final List<MachineSpec> machines;
    private final KeyLocations places;
    private final Optional<Target> target;
    private final boolean forSwarm;
    private Luck luck;
    private ContainerLayout layout;
    private UpdateRoom room;
    private TrialPlacement placement;
    private final Map<String, WorkloadSpec> byName = new HashMap<>();
    private final Set<String> routed = new HashSet<>();

    /**
     * @param target that the files are written for; empty if unknown
     */
    public Project(Imported imported, List<ScenarioText> files, List<MachineSpec> machines, Optional<Target> target) {
        this.target = target;
        this.imported = imported;
        this.machines = imported.runOn(machines);
        this.places = new KeyLocations(imported.origin(), files);
        this.forSwarm = !isKubernetes()
                && target.map(Target.SWARM::equals)
                        .orElseGet(() -> Swarms.isFor(imported.workloads(), places, machines.size()));
        imported.workloads().forEach(each -> byName.put(each.name(), each));
        imported.routes().stream()
                .filter(route -> !route.ports().isEmpty())
                .forEach(route -> routed.addAll(route.workloads()));
    }

    /** Places manifests as {@code place} does, but without what other rules report; empty for Compose files, and without machines. */
    Optional<Luck> placed() {
        if (luck == null && isKubernetes() && !machines.isEmpty()) {
            List<WorkloadSpec> admitted =
                    workloads().stream().map(Project::admitted).toList();
            luck = Luck.of(kubernetes(), admitted, layout());
        }
        return Optional.ofNullable(luck);
    }

    /** The room that is left in the {@link #layout}; needs machines. */
    UpdateRoom room() {
        layout();
        return room;
    }

    /** The {@link #layout} by workload. */
    TrialPlacement placement() {
        if (placement == null) {
            placement = new TrialPlacement(layout());
        }
        return placement;
    }

    /** Where the orchestrator puts all workloads; nowhere without machines. */
    ContainerLayout layout() {
        if (machines.isEmpty()) {
            layout = new ContainerLayout(machines, List.of());
        } else if (layout == null) {
            Scheduler scheduler =
                    isKubernetes() ? kubernetes() : new SwarmPlacement(new SwarmFactory(SwarmSpec.DEFAULTS), 1);
            List<WorkloadSpec> admitted =
                    isKubernetes() ? workloads().stream().map(Project::admitted).toList() : workloads();
            layout = scheduler.place(machines, admitted, Course.SILENT);
            room = scheduler.room(layout, admitted).orElseThrow();
        }
        return layout;
    }

    private KubernetesPlacement kubernetes() {
        return new KubernetesPlacement(new KubernetesFactory(KubernetesOptions.DEFAULT, imported.budgets()), 1);
    }

    private static WorkloadSpec admitted(WorkloadSpec workload) {
        KubeTerms terms = workload.kube().orElse(KubeTerms.DEFAULT);
        return workload.under(KubeTermsBuilder.builder(terms)
                .quotas(List.of())
                .rejection(Optional.empty())
                .claims(terms.claims().stream()
                        .map(each -> new Claim(each.name(), false, false, each.pool()))
                        .toList())
                .build());
    }

    public List<WorkloadSpec> workloads() {
        return imported.workloads();
    }

    public List<MachineSpec> machines() {
        return machines;
    }

    List<DisruptionBudget> budgets() {
        return imported.budgets();
    }

    KubeFacts facts() {
        return imported.facts();
    }

    KeyLocations places() {
        return places;
    }

    Optional<Target> target() {
        return target;
    }

    boolean isKubernetes() {
        return imported.origin() == Imported.Origin.KUBERNETES;
    }

    /** The settings of a workload for Kubernetes; empty for services of Compose files. */
    Optional<KubeTerms> kube(WorkloadSpec workload) {
        return isKubernetes() ? workload.kube() : Optional.empty();
    }

    /** The settings of a service for Swarm, if the Compose file is deployed there; empty for all others. */
    Optional<SwarmTerms> stack(WorkloadSpec workload) {
        return forSwarm ? workload.swarm() : Optional.empty();
    }

    /** True if Docker Compose runs it: it is not a manifest, and does not appear to be written for Swarm. */
    boolean isForCompose() {
        return !isKubernetes() && !forSwarm;
    }

    /** The services that Docker Compose starts only when this one is healthy. */
    List<String> waitingFor(WorkloadSpec workload) {
        return workloads().stream()
                .filter(each -> waits(each, workload.name()))
                .map(WorkloadSpec::name)
                .toList();
    }

    /** True if a service waits until another one is healthy. */
    boolean waits(WorkloadSpec workload, String other) {
        return workload.dependsOn().stream()
                .anyMatch(each -> each.on().equals(other) && each.condition() == Dependency.Condition.HEALTHY);
    }

    /** True if requests are sent to it by name and port. */
    boolean isRouted(WorkloadSpec workload) {
        return routed.contains(workload.name());
    }

    /** The number of pods of a workload; for a DaemonSet those that can be placed, or 1 if the machines are unknown. */
    int pods(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.GLOBAL && !machines.isEmpty()
                ? placement().result(workload).machines().size()
                : workload.replicas();
    }

    /** What all workloads together count against their quotas. */
    QuotaUse quotaUse() {
        QuotaUse quotas = new QuotaUse();
        workloads().stream()
                .filter(workload -> kube(workload)
                        .filter(terms -> !terms.quotas().isEmpty())
                        .isPresent())
                .forEach(workload -> quotas.add(workload, pods(workload)));
        return quotas;
    }

    Optional<WorkloadSpec> workload(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    boolean isSet(WorkloadSpec workload, String path) {
        return places.isSet(workload, path);
    }

    /** The path of a key of the first container, which depends on the kind of file. */
    String container(String name, String compose, String kube) {
        return isKubernetes() ? "pod/containers/" + name + "/" + kube : compose;
    }
}
