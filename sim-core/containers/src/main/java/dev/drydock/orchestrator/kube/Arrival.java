package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** When a workload is applied, after the start of a cluster. */
record Arrival(String workload, long nanos) {
    /** Applies workloads in their order, as kubectl does: each after the writes that create the pods of the one before. */
    static List<Arrival> inOrder(List<WorkloadSpec> workloads, KubernetesOptions options) {
        List<Arrival> all = new ArrayList<>();
        long nanos = 0;
        for (WorkloadSpec each : workloads) {
            all.add(new Arrival(each.name(), nanos));
            int batches = Integer.SIZE - Integer.numberOfLeadingZeros(each.replicas());
            nanos += options.hopNanos() + batches * options.apiLatency().toNanos();
        }
        return all;
    }

    void announce(ApiServer api) {
        api.announce(api.workload(workload), nanos);
    }
}
