package dev.drydock.scenario.placed.rollout;

import dev.drydock.orchestrator.kube.DrivenKubelets;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * What becomes of a single pod in the model of the kubelet. Knowing it saves waiting for a pod that will never be ready.
 *
 * @param readyNanos time until it is ready; empty for never
 * @param fails whether it keeps crashing, or stays unready, after that
 */
record PodFate(OptionalLong readyNanos, boolean fails) {
    private static final long HORIZON_NANOS = Duration.ofHours(2).toNanos();

    static PodFate of(WorkloadSpec workload, MachinesSpec machines, KubernetesOptions options, long seed) {
        List<Long> readyAt = new ArrayList<>();
        DrivenKubelets kubelets = new DrivenKubelets(machines, options, seed, pod -> {
            if (pod.isReady()) {
                readyAt.add(pod.status().readySince());
            }
        });
        int largest = IntStream.range(0, machines.machines().size())
                .boxed()
                .max(Comparator.comparingLong(
                        each -> machines.machines().get(each).capacity().memoryBytes()))
                .orElseThrow();
        Pod pod = kubelets.start(workload.name(), workload, largest);
        kubelets.simulation().runUntil(HORIZON_NANOS);
        return readyAt.isEmpty()
                ? new PodFate(OptionalLong.empty(), false)
                : new PodFate(
                        OptionalLong.of(readyAt.getFirst()),
                        !pod.isReady() || (readyAt.size() > 1 && pod.status().restarts() > 1));
    }
}
