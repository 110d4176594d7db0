package dev.drydock.orchestrator.kube.disruption;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;

/**
 * What a PodDisruptionBudget allows at the moment (kubernetes/kubernetes, pkg/controller/disruption/disruption.go).
 * Both percentages are rounded up: minAvailable protects more pods, maxUnavailable allows more evictions.
 *
 * @param disruptionsAllowed number of pods that may be evicted now
 * @param currentHealthy pods that are ready and not terminating
 * @param desiredHealthy pods that must remain healthy
 * @param expectedPods number of pods that percentages refer to
 */
public record BudgetStatus(int disruptionsAllowed, int currentHealthy, int desiredHealthy, int expectedPods) {

    /** Returns the current status of a workload's budget. */
    public static BudgetStatus of(ApiServer api, Workload workload, Budget budget) {
        int scale = switch (workload.kind()) {
            case REPLICATED, STATEFUL -> workload.replicas();
            case GLOBAL, SINGLE -> 0;
        };
        int pods = 0;
        int healthy = 0;
        for (Pod pod : api.pods(workload.name())) {
            pods += pod.isFinished() ? 0 : 1;
            healthy += pod.isReady() && pod.isActive() ? 1 : 0;
        }
        return of(budget, scale, pods, healthy);
    }

    /**
     * Computes the status of a budget.
     *
     * @param scale total replicas of the pods' controllers; 0 for pods without one
     * @param pods number of existing pods
     */
    public static BudgetStatus of(Budget budget, int scale, int pods, int healthy) {
        int expected = scale;
        int desired;
        if (budget.maxUnavailable().isPresent()) {
            desired = Math.max(0, expected - budget.maxUnavailable().get().roundedUp(expected));
        } else {
            IntOrPercent min = budget.minAvailable().orElse(IntOrPercent.of(0));
            expected = min.percent() ? scale : pods;
            desired = min.roundedUp(expected);
        }
        int allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
        return new BudgetStatus(allowed, healthy, desired, expected);
    }

    /**
     * True if a pod may be evicted (pkg/registry/core/pod/storage/eviction.go). A pod that is not ready may also be
     * evicted while enough others are healthy, unless none has to be.
     *
     * @param evictsUnready true if pods that are not ready are never protected
     */
    public boolean allows(boolean ready, boolean evictsUnready) {
        boolean spare = evictsUnready || (currentHealthy >= desiredHealthy && desiredHealthy > 0);
        return disruptionsAllowed > 0 || (!ready && spare);
    }
}
