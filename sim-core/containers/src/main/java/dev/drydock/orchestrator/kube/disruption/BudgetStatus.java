package dev.drydock.orchestrator.kube.disruption;

import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;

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

    /** The pods of one workload that a budget selects. */
    public record Selected(Kind kind, int replicas, int pods, int healthy) {}

    /** Computes the status of a budget. A DaemonSet has no number of replicas, so with it the total is unknown. */
    public static BudgetStatus of(Budget budget, List<Selected> selected) {
        int scale = 0;
        int pods = 0;
        int healthy = 0;
        boolean known = true;
        for (Selected each : selected) {
            if (each.pods() > 0) {
                known &= each.kind() != Kind.GLOBAL;
                scale += each.kind() == Kind.SINGLE ? 0 : each.replicas();
                pods += each.pods();
                healthy += each.healthy();
            }
        }
        return of(budget, known ? scale : 0, pods, healthy);
    }

    /** Says why a budget expects no pods, and so allows no eviction; the words follow its name. */
    public static String whyNoneExpected(Budget budget) {
        return budget.minAvailable().isEmpty() && budget.maxUnavailable().isEmpty()
                ? "has neither minAvailable nor maxUnavailable"
                : "needs a number of replicas, which a DaemonSet or a single Pod does not have";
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
        } else if (budget.minAvailable().isEmpty()) {
            expected = 0;
            desired = 0;
        } else {
            IntOrPercent min = budget.minAvailable().get();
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
