package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.orchestrator.kube.kubelet.Kubelets;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.Worlds;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The kubelets of a cluster without its scheduler and controllers: the caller places and deletes pods, and moves the clock. */
public final class DrivenKubelets {
    private final Simulation simulation;
    private final ApiServer api;
    private final Set<String> workloads = new TreeSet<>();

    /** @param observer gets a pod whenever its status changes, and when it is gone */
    public DrivenKubelets(MachinesSpec spec, KubernetesOptions options, long seed, Consumer<Pod> observer) {
        simulation = new Simulation(seed);
        api = new ApiServer(Worlds.of(simulation, spec, Cgroups.KUBERNETES, Course.SILENT), options);
        api.index(observer);
        new Kubelets(api).start();
    }

    public Simulation simulation() {
        return simulation;
    }

    /** Starts a pod of a workload on a machine. */
    public Pod start(String name, WorkloadSpec workload, int machine) {
        PodTemplate template = Derivation.template(workload);
        if (workloads.add(workload.name())) {
            api.add(workload.name(), workload.kind(), 0, template);
        }
        Pod pod = api.create(new Pod.Identity(name, workload.name(), 1, -1), template, 0);
        api.place(pod, machine);
        return pod;
    }

    /** Begins to shut a pod down, unless that has begun. */
    public void stop(Pod pod) {
        api.delete(pod);
    }
}
