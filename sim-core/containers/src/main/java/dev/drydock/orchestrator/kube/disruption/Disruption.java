package dev.drydock.orchestrator.kube.disruption;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ApiWatcher;
import dev.drydock.orchestrator.kube.api.ClusterPart;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Evictions within the limits of disruption budgets, and drains, as {@code kubectl drain --ignore-daemonsets --force}
 * does them: it cordons the node, requests the eviction of all its pods at once, and retries after a while for each
 * that a budget refused (kubernetes/kubernetes, pkg/registry/core/pod/storage/eviction.go; kubectl, pkg/drain).
 */
public final class Disruption extends ClusterPart implements ApiWatcher {
    private static final int RETRY = 0;

    private final Budgets budgets;
    private final Set<Integer> draining = new TreeSet<>();
    private final Set<Long> refused = new TreeSet<>();

    /** Creates the component; no node is being drained. */
    public Disruption(ApiServer api, Budgets budgets) {
        super(api);
        this.budgets = budgets;
        api.watch(this);
    }

    /** Cordons a node and evicts its pods. */
    public void drain(int machine) {
        api.cordon(machine, true);
        course.machine(machine, "cordoned, is drained");
        draining.add(machine);
        for (Pod pod : api.podsOn(machine)) {
            if (api.workload(pod.workload()).kind() != Kind.GLOBAL) {
                simulation.schedule(this, options.apiLatency().toNanos(), RETRY, machine, pod);
            }
        }
        check(machine);
    }

    /** Opens a node to new pods again. */
    public void uncordon(int machine) {
        draining.remove(machine);
        api.cordon(machine, false);
        course.machine(machine, "uncordoned");
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        Pod pod = (Pod) payload;
        if (!draining.contains((int) argument) || pod.isEnding() || pod.isRemoved()) {
            return;
        }
        if (evict(pod)) {
            refused.remove(pod.uid());
            return;
        }
        if (budgets.of(pod).size() > 1) {
            // This is an error, which kubectl does not retry.
            course.remark(pod.workload(), refusal(pod));
            return;
        }
        if (refused.add(pod.uid())) {
            course.remark(
                    pod.workload(),
                    "cannot evict pod " + pod.name() + " as it would violate the pod's disruption budget");
        }
        simulation.schedule(this, options.evictionRetry().toNanos(), RETRY, argument, pod);
    }

    /** Deletes a pod if its budget allows that; returns true if it did. */
    public boolean evict(Pod pod) {
        boolean allowed = allows(pod);
        if (allowed) {
            api.delete(pod);
        }
        return allowed;
    }

    /** True if a pod may be evicted now. */
    public boolean allows(Pod pod) {
        return isFree(pod) || mayGo(pod);
    }

    /** Returns why a pod that may not be evicted is refused. */
    public String refusal(Pod pod) {
        List<DisruptionBudget> all = budgets.of(pod);
        DisruptionBudget budget = all.getFirst();
        if (all.size() > 1) {
            return "pod " + pod.name() + " cannot be evicted, because it has more than one disruption budget ("
                    + String.join(", ", all.stream().map(DisruptionBudget::name).toList()) + ")";
        }
        BudgetStatus status = budgets.status(budget);
        return "the disruption budget " + (budget.workloads().size() == 1 ? "of " + pod.workload() : budget.name())
                + " "
                + (status.expectedPods() == 0
                        ? BudgetStatus.whyNoneExpected(budget.limits()) + ", so it allows no eviction"
                        : "needs " + status.desiredHealthy() + " healthy pods and has " + status.currentHealthy());
    }

    /** True if the pod does not count for budgets, because it has finished or not started yet (canIgnorePDB). */
    private static boolean isFree(Pod pod) {
        return pod.isFinished() || pod.phase() == Pod.Phase.PENDING;
    }

    private boolean mayGo(Pod pod) {
        List<DisruptionBudget> all = budgets.of(pod);
        return all.size() <= 1
                && all.stream()
                        .allMatch(each -> budgets.status(each)
                                .allows(pod.isReady(), each.limits().evictsUnready()));
    }

    @Override
    public void pod(Pod pod) {
        if (pod.isRemoved() && pod.isPlaced() && draining.contains(pod.machine())) {
            check(pod.machine());
        }
    }

    private void check(int machine) {
        boolean empty = api.podsOn(machine).stream()
                .allMatch(pod -> api.workload(pod.workload()).kind() == Kind.GLOBAL);
        if (empty) {
            draining.remove(machine);
            course.machine(machine, "drained");
        }
    }
}
