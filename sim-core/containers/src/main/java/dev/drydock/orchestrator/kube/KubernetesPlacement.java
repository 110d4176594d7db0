package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ApiWatcher;
import dev.drydock.orchestrator.kube.api.KubeNode;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.orchestrator.kube.deployment.DeploymentController;
import dev.drydock.orchestrator.kube.scheduling.KubeScheduler;
import dev.drydock.orchestrator.kube.scheduling.NodeTable;
import dev.drydock.orchestrator.kube.scheduling.PlacedPod;
import dev.drydock.orchestrator.kube.scheduling.PodClass;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.OrchestratorScheduler;
import dev.drydock.orchestrator.placement.Scheduler;
import dev.drydock.orchestrator.placement.UpdateRoom;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.orchestration.Worlds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Places workloads by simulating Kubernetes. A search for the number of machines asks many times whether some are enough;
 * if all workloads are plain Deployments, the scheduler alone answers that.
 *
 * <p>With the default options, the pods of such Deployments reach the scheduler in an order that does not depend on the
 * machines, every pod that gets a node runs, and none leaves. So the scheduler alone, with the same random numbers, makes
 * the same decisions.
 *
 * @param seed seed of the orchestrator's random draws
 */
public record KubernetesPlacement(KubernetesFactory factory, long seed) implements Scheduler {

    @Override
    public ContainerLayout place(List<MachineSpec> machines, List<WorkloadSpec> workloads, Course course) {
        return new OrchestratorScheduler(factory, seed).place(machines, workloads, course);
    }

    @Override
    public Optional<UpdateRoom> room(ContainerLayout layout, List<WorkloadSpec> workloads) {
        return Optional.of(new KubeRoom(layout, workloads));
    }

    @Override
    public Predicate<List<MachineSpec>> suffice(List<WorkloadSpec> workloads) {
        Predicate<List<MachineSpec>> simulated = Scheduler.super.suffice(workloads);
        List<WorkloadSpec> healthy =
                workloads.stream().map(OrchestratorScheduler::healthy).toList();
        if (!factory.options().equals(KubernetesOptions.DEFAULT) || !arePlain(healthy)) {
            return simulated;
        }
        List<PodClass> pods = inOrder(healthy);
        return machines -> {
            if (machines.stream().anyMatch(KubernetesPlacement::hasTaintOfControllers)) {
                return simulated.test(machines);
            }
            NodeTable nodes = new NodeTable(machines);
            KubeScheduler scheduler = SchedulerPlacer.scheduler(nodes, factory.options(), new Simulation(seed));
            for (int id = 0; id < pods.size(); id++) {
                int node = scheduler.schedule(pods.get(id), false);
                if (node == KubeScheduler.NOWHERE) {
                    return mayFitLater(pods.get(id).terms()) && simulated.test(machines);
                }
                nodes.add(node, new PlacedPod(id, pods.get(id), 0));
            }
            return true;
        };
    }

    /** True if all are Deployments of one priority whose pods are created at once, and start without delay. */
    private static boolean arePlain(List<WorkloadSpec> workloads) {
        List<KubeTerms> terms = workloads.stream().map(Derivation::terms).toList();
        return workloads.stream()
                        .allMatch(each ->
                                each.kind() == Kind.REPLICATED && each.init().isEmpty())
                && terms.stream()
                        .allMatch(each -> each.priority() == terms.getFirst().priority()
                                && each.autoscaler().isEmpty()
                                && each.claims().isEmpty()
                                && each.quotas().isEmpty()
                                && each.rejection().isEmpty());
    }

    /** Returns the pods in the order in which they reach the scheduler, by running only the controllers that create them. */
    private List<PodClass> inOrder(List<WorkloadSpec> workloads) {
        Simulation simulation = new Simulation(seed);
        World world = Worlds.of(simulation, List.of(MachineSpec.of("any", Resources.NONE)), Course.SILENT);
        ApiServer api = new ApiServer(world, factory.options());
        Map<String, PodClass> kinds = new LinkedHashMap<>();
        for (WorkloadSpec each : workloads) {
            PodTemplate template = Derivation.template(each);
            api.add(each.name(), each.kind(), each.replicas(), template);
            kinds.put(each.name(), SchedulerPlacer.kind(each.name(), each.kind(), 1, template));
        }
        api.preload();
        new DeploymentController(api);
        List<PodClass> pods = new ArrayList<>();
        api.watch(new ApiWatcher() {
            @Override
            public void pod(Pod pod) {
                pods.add(kinds.get(pod.workload()));
            }
        });
        Arrival.inOrder(workloads, factory.options()).forEach(each -> each.announce(api));
        long wanted = workloads.stream().mapToLong(WorkloadSpec::replicas).sum();
        while (pods.size() < wanted) {
            simulation.runFor(1_000_000_000L);
        }
        return pods;
    }

    /** True if a machine has a taint that evicts pods or cordons it, which the scheduler alone would not handle. */
    private static boolean hasTaintOfControllers(MachineSpec machine) {
        return machine.taints().stream()
                .anyMatch(taint ->
                        taint.effect() == Taint.Effect.NO_EXECUTE || taint.key().equals(KubeNode.UNSCHEDULABLE));
    }

    /** True if pods that are placed later can make a node accept a pod with these terms. */
    private static boolean mayFitLater(KubeTerms terms) {
        return !terms.affinity().requiredPods().isEmpty()
                || terms.spreads().stream().anyMatch(Spread::required);
    }
}
