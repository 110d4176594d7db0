package dev.drydock.scenario.placed.rollout;

import dev.drydock.orchestrator.kube.DrivenKubelets;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Tries a single pod in the model of the kubelet, which saves waiting for one that will never be ready. */
final class PodReadiness {
    private static final long HORIZON_NANOS = Duration.ofHours(2).toNanos();

    private PodReadiness() {}

    /** Returns the time until it is ready; empty for never. */
    static OptionalLong nanos(WorkloadSpec workload, MachinesSpec machines, KubernetesOptions options, long seed) {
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
        kubelets.start(workload.name(), workload, largest);
        kubelets.simulation().runUntil(HORIZON_NANOS);
        return readyAt.stream().mapToLong(Long::longValue).findFirst();
    }
}
