package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;

/** Number of nodes that pods need because of the limit on pods per node, however small their requests. */
public final class PodLimit {
    private PodLimit() {}

    /**
     * Returns how many of these machines, taken in order, have room for all pods; additional machines are copies of the
     * last.
     */
    public static int leastNodes(List<MachineSpec> machines, List<WorkloadSpec> workloads) {
        long left = workloads.stream().mapToLong(PodLimit::leastPods).sum();
        int count = 0;
        while (left > 0 && count < machines.size()) {
            left -= NodeInfo.mostPods(machines.get(count++), NodeInfo.MOST_PODS);
        }
        long most = NodeInfo.mostPods(machines.getLast(), NodeInfo.MOST_PODS);
        return left <= 0 || most <= 0
                ? Math.max(1, count)
                : (int) Math.min(Integer.MAX_VALUE, count + Math.ceilDiv(left, most));
    }

    /** Returns the minimum number of pods at any time, without those of global workloads. */
    private static int leastPods(WorkloadSpec workload) {
        return switch (workload.kind()) {
            case GLOBAL -> 0;
            case SINGLE -> 1;
            case REPLICATED, STATEFUL ->
                workload.kube()
                        .flatMap(KubeTerms::autoscaler)
                        .map(autoscaler -> Math.min(autoscaler.min(), workload.replicas()))
                        .orElse(workload.replicas());
        };
    }
}
