package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.kube.disruption.BudgetStatus;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds PodDisruptionBudgets that allow no eviction, so that nodes cannot be drained. */
final class BudgetPermitsNothing implements LintRule {
    @Override
    public String name() {
        return "budget-permits-nothing";
    }

    @Override
    public String source() {
        return "Kubernetes documentation, Specifying a Disruption Budget; kubernetes, pkg/controller/disruption/disruption.go:"
                + " both percentages round up";
    }

    @Override
    public String advice() {
        return "Allow at least one pod to be unavailable, because nodes cannot be drained for an upgrade otherwise.";
    }

    @Override
    public Level level() {
        return Level.WARNING;
    }

    @Override
    public void check(Project project, Report report) {
        Map<String, String> earlier = new HashMap<>();
        for (DisruptionBudget budget : project.budgets()) {
            List<WorkloadSpec> selected = budget.workloads().stream()
                    .flatMap(name -> project.workload(name).stream())
                    .toList();
            // A drain leaves the pods of DaemonSets alone.
            List<WorkloadSpec> evicted = selected.stream()
                    .filter(each -> each.kind() != WorkloadSpec.Kind.GLOBAL && each.replicas() > 0)
                    .toList();
            if (evicted.isEmpty() || !budget.ofSinglePods().isEmpty()) {
                continue;
            }
            String spec = KeyLocations.BUDGET + budget.name() + "/spec";
            for (WorkloadSpec workload : evicted) {
                String other = earlier.putIfAbsent(workload.name(), budget.name());
                if (other != null) {
                    report.add(
                            workload,
                            spec + "/selector",
                            "the budgets '" + other + "' and '" + budget.name()
                                    + "' both select its pods: the API server refuses to evict them, so draining their node fails",
                            "one budget for each pod");
                }
            }
            BudgetStatus status = BudgetStatus.of(
                    budget.limits(),
                    selected.stream().map(each -> whole(each, project)).toList());
            if (status.disruptionsAllowed() == 0) {
                blocks(budget, status, evicted.getFirst(), spec, report);
            }
        }
    }

    /** Returns the fewest pods that a workload has while all are healthy. */
    private static BudgetStatus.Selected whole(WorkloadSpec workload, Project project) {
        int pods = project.kube(workload)
                .flatMap(KubeTerms::autoscaler)
                .map(KubeTerms.Autoscaler::min)
                .orElseGet(() -> project.pods(workload));
        return new BudgetStatus.Selected(workload.kind(), pods, pods, pods);
    }

    private static void blocks(
            DisruptionBudget budget, BudgetStatus status, WorkloadSpec workload, String spec, Report report) {
        Budget limits = budget.limits();
        String path = spec + (limits.minAvailable().isPresent() ? "/minAvailable" : "/maxUnavailable");
        int expected = status.expectedPods();
        if (expected == 0) {
            boolean empty = limits.minAvailable().or(limits::maxUnavailable).isEmpty();
            report.add(
                    workload,
                    path,
                    "its budget " + BudgetStatus.whyNoneExpected(limits)
                            + ", so no pod can be evicted and a node drain will hang",
                    empty ? "maxUnavailable: 1" : "minAvailable as a number of pods");
        } else {
            report.add(
                    workload,
                    path,
                    status.desiredHealthy() + " of " + CountText.of(expected, "replica")
                            + (budget.workloads().size() > 1
                                    ? " in " + budget.workloads().size() + " workloads"
                                    : "")
                            + " must stay available, so no pod can be evicted and a node drain will hang",
                    expected == 1 ? "two replicas and maxUnavailable: 1" : "maxUnavailable: 1");
        }
    }
}
