package dev.drydock.manifest;

import dev.drydock.orchestrator.kube.deployment.Fenceposts;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds out when two pods need the same volume at once. */
public final class VolumeUse {
    /** Workloads with replicas, by the namespace and name of each of their claims. */
    private final Map<String, List<WorkloadSpec>> users = new HashMap<>();

    public VolumeUse(List<WorkloadSpec> workloads) {
        for (WorkloadSpec workload : workloads) {
            if (workload.replicas() > 0) {
                terms(workload)
                        .claims()
                        .forEach(claim -> users.computeIfAbsent(key(workload, claim), key -> new ArrayList<>())
                                .add(workload));
            }
        }
    }

    private static KubeTerms terms(WorkloadSpec workload) {
        return workload.kube().orElse(KubeTerms.DEFAULT);
    }

    private static String key(WorkloadSpec workload, Claim claim) {
        return terms(workload).namespace() + "/" + claim.name();
    }

    /** Returns the other workloads that use the claim of a workload. */
    public Stream<WorkloadSpec> others(WorkloadSpec workload, Claim claim) {
        return users.getOrDefault(key(workload, claim), List.of()).stream()
                .filter(each -> !each.name().equals(workload.name()));
    }

    /** True if a workload has several pods, or its autoscaler can create them. */
    public static boolean hasSeveralPods(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.GLOBAL
                || workload.replicas() > 1
                || terms(workload).autoscaler().filter(each -> each.max() > 1).isPresent();
    }

    /** True if an update of a Deployment ends no old pod before a new one is ready. */
    public static boolean startsFirst(WorkloadSpec workload) {
        Fenceposts limits = Fenceposts.of(terms(workload).rollout(), workload.replicas());
        return workload.kind() == WorkloadSpec.Kind.REPLICATED && limits.surge() > 0 && limits.unavailable() == 0;
    }

    /** Returns what is at stake if the node affinity of a claim's volume is ignored. */
    public static Omission affinity(String claim) {
        return new Omission("the node affinity of the volume '" + claim + "'", "keep pods from starting", Concern.PODS);
    }

    /** Returns what is at stake if a claim attaches to one machine and is ignored. */
    public Omission omission(String what, WorkloadSpec workload, Claim claim) {
        if (hasSeveralPods(workload) || others(workload, claim).findAny().isPresent()) {
            return new Omission(what, "keep pods from starting", Concern.PODS);
        }
        return startsFirst(workload)
                ? new Omission(what, "block the update", Concern.UPDATE)
                : new Omission(what, "keep pods from moving to another machine", Concern.MACHINES);
    }
}
