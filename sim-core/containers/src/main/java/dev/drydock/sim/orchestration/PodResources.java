package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The requests and limits of a whole pod ({@code spec.resources}), which its containers share; 0 where it has none. */
public record PodResources(Resources requests, Resources limits) {
    public static final PodResources NONE = new PodResources(Resources.NONE, Resources.NONE);

    /** Returns those of the pod with these containers. */
    public static PodResources of(List<ContainerSpec> containers, KubeTerms terms) {
        return containers.isEmpty()
                ? NONE
                : terms.container(containers.getFirst().name()).shared();
    }

    public static PodResources of(WorkloadSpec workload) {
        return of(workload.containers(), workload.kube().orElse(KubeTerms.DEFAULT));
    }

    /** Returns the amounts of a pod, and those of its containers where it has none. */
    public static Resources orElse(Resources pod, Resources containers) {
        if (pod.equals(Resources.NONE)) {
            return containers;
        }
        SortedMap<String, Long> others = new TreeMap<>(containers.others());
        others.putAll(pod.others());
        return new Resources(
                pod.cpuMillis() > 0 ? pod.cpuMillis() : containers.cpuMillis(),
                pod.memoryBytes() > 0 ? pod.memoryBytes() : containers.memoryBytes(),
                containers.diskBytes(),
                others);
    }
}
