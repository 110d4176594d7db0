package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.orchestrator.kube.scheduling.KubeScheduler;
import dev.drydock.orchestrator.kube.scheduling.NodeTable;
import dev.drydock.orchestrator.kube.scheduling.PlacedPod;
import dev.drydock.orchestrator.kube.scheduling.PodClass;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks Kubernetes' scheduler whether the first new pod of an update fits beside all pods of a layout. */
public final class SurgeRoom {
    private final ContainerLayout layout;
    private final Map<String, PodTemplate> templates = new TreeMap<>();
    private final Map<String, PodClass> running = new TreeMap<>();

    /** By the lowest priority of the pods that stay on their nodes. */
    private final Map<Integer, KubeScheduler> schedulers = new TreeMap<>();

    /** Takes a layout with the workloads that it has placed. */
    public SurgeRoom(ContainerLayout layout, List<WorkloadSpec> workloads) {
        this.layout = layout;
        for (WorkloadSpec each : workloads) {
            templates.put(each.name(), Derivation.template(each));
            running.put(each.name(), SchedulerPlacer.kind(each.name(), each.kind(), 1, templates.get(each.name())));
        }
    }

    /** Returns true if a node takes a new pod of a Deployment, if need be in place of pods with a lower priority. */
    public boolean fits(String deployment) {
        PodClass pod = SchedulerPlacer.kind(deployment, Kind.REPLICATED, 2, templates.get(deployment));
        return fits(pod, Integer.MIN_VALUE)
                || (pod.terms().preempts() && fits(pod, pod.terms().priority()));
    }

    private boolean fits(PodClass pod, int lowest) {
        return schedulers.computeIfAbsent(lowest, this::scheduler).schedule(pod, false) != KubeScheduler.NOWHERE;
    }

    private KubeScheduler scheduler(int lowest) {
        NodeTable nodes = new NodeTable(layout.machines());
        KubeScheduler scheduler = SchedulerPlacer.scheduler(nodes, KubernetesOptions.DEFAULT, new Simulation(1));
        for (int id = 0; id < layout.replicas().size(); id++) {
            var replica = layout.replicas().get(id);
            PodClass pod = running.get(replica.demand().group());
            if (!replica.isPending() && pod.terms().priority() >= lowest) {
                nodes.add(replica.machine(), new PlacedPod(id, pod, 0));
            }
        }
        return scheduler;
    }
}
