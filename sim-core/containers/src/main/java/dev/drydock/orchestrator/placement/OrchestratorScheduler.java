package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.PodRequests;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpecBuilder;
import dev.drydock.sim.orchestration.Worlds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Schedules by running an orchestrator, so that its rules are exactly the simulated ones: it deploys the workloads in a
 * simulation of its own, where all images are present and containers run without failures or health checks, and returns
 * the layout once nothing changes.
 *
 * @param seed seed of the orchestrator's random draws
 */
public record OrchestratorScheduler(OrchestratorFactory factory, long seed) implements Scheduler {
    private static final long SECOND = 1_000_000_000L;
    /** The layout is final after this many seconds without a new container: pods of a StatefulSet start one by one. */
    private static final int PATIENCE = 30;

    @Override
    public ContainerLayout place(List<MachineSpec> specs, List<WorkloadSpec> workloads, Course course) {
        Simulation simulation = new Simulation(seed);
        List<WorkloadSpec> healthy =
                workloads.stream().map(OrchestratorScheduler::healthy).toList();
        Orchestrator orchestrator = factory.create(Worlds.of(simulation, specs, course), healthy);
        Map<String, List<Container>> routed = new LinkedHashMap<>();
        for (WorkloadSpec workload : healthy) {
            routed.put(workload.name(), List.of());
            orchestrator.route(workload.name(), replicas -> routed.put(workload.name(), List.copyOf(replicas)));
        }
        orchestrator.startAtOnce();
        int before = -1;
        for (int idle = 0; idle < PATIENCE && !isComplete(orchestrator, routed); idle++) {
            simulation.runFor(SECOND);
            int now = routed.values().stream().mapToInt(List::size).sum();
            idle = now == before ? idle : 0;
            before = now;
        }
        return layout(specs, healthy, orchestrator, routed);
    }

    private static boolean isComplete(Orchestrator orchestrator, Map<String, List<Container>> routed) {
        return routed.entrySet().stream()
                .allMatch(each -> each.getValue().size() >= Math.max(1, orchestrator.wanted(each.getKey())));
    }

    private static ContainerLayout layout(
            List<MachineSpec> specs,
            List<WorkloadSpec> workloads,
            Orchestrator orchestrator,
            Map<String, List<Container>> routed) {
        List<PlacedReplica> placed = new ArrayList<>();
        for (WorkloadSpec workload : workloads) {
            List<Container> replicas = routed.get(workload.name());
            int count = Math.max(orchestrator.wanted(workload.name()), replicas.size());
            for (int i = 0; i < count; i++) {
                Demand demand = new Demand(workload.name(), i, workload.requests());
                int machine = i < replicas.size() ? replicas.get(i).machine() : ContainerLayout.NOWHERE;
                placed.add(new PlacedReplica(demand, machine));
            }
        }
        return new ContainerLayout(specs, placed);
    }

    /** Returns a workload as it is deployed here: with its images present, and without failures, health checks or waits. */
    public static WorkloadSpec healthy(WorkloadSpec workload) {
        return WorkloadSpecBuilder.builder(workload)
                .containers(workload.containers().stream()
                        .map(OrchestratorScheduler::healthy)
                        .toList())
                .init(reserving(workload))
                .dependsOn(List.of())
                .published(List.of())
                .kube(workload.kube()
                        .map(KubeTerms.Defect::removedFrom)
                        .map(terms ->
                                KubeTermsBuilder.builder(terms).minReadyNanos(0).build()))
                .build();
    }

    /** Returns the init containers if they reserve more than the other containers; otherwise they only cost time. */
    private static List<ContainerSpec> reserving(WorkloadSpec workload) {
        Resources without = PodRequests.of(workload.containers(), List.of(), KubeTerms.DEFAULT, Resources.NONE);
        return workload.requests().equals(without)
                ? List.of()
                : workload.init().stream()
                        .map(each -> healthy(each).behaving(each.behaviour()))
                        .toList();
    }

    private static ContainerSpec healthy(ContainerSpec container) {
        return ContainerSpec.of(container.name())
                .from(ImageSpec.present(container.image().name()))
                .requesting(container.requests())
                .limited(container.limits())
                .graced(container.stopGraceNanos())
                .restarting(container.restart());
    }
}
