package dev.drydock.scenario;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;

/**
 * Applies Kubernetes' default for missing resource requests: the limit (kubernetes, pkg/apis/core/v1/defaults.go,
 * SetDefaults_Pod). Manifests already have it applied when they are read.
 */
public final class LimitsAsRequests {
    private LimitsAsRequests() {}

    /** Says that the default applies to these workloads, without a full stop. */
    public static String note(List<String> workloads) {
        return "Kubernetes uses the limits of " + WorkloadNames.of(workloads) + " as requests, because they state no"
                + " requests";
    }

    static WorkloadSpec of(WorkloadSpec workload) {
        return workload.revised(of(workload.containers()));
    }

    static List<ContainerSpec> of(List<ContainerSpec> containers) {
        return containers.stream().map(LimitsAsRequests::of).toList();
    }

    private static ContainerSpec of(ContainerSpec container) {
        Resources asked = container.requests();
        Resources limits = container.limits();
        return container.requesting(new Resources(
                asked.cpuMillis() == 0 ? limits.cpuMillis() : asked.cpuMillis(),
                asked.memoryBytes() == 0 ? limits.memoryBytes() : asked.memoryBytes(),
                asked.diskBytes(),
                asked.others()));
    }
}
