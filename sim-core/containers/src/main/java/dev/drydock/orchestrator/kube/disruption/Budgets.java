package dev.drydock.orchestrator.kube.disruption;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The disruption budgets of a cluster. A workload's terms repeat the limits of a budget of the manifests that selects it.
 * If a scenario or an update gives it other limits, they replace those budgets for its own pods.
 */
public final class Budgets {
    private final ApiServer api;
    private final List<DisruptionBudget> declared;

    /** @param declared those of the manifests */
    public Budgets(ApiServer api, List<DisruptionBudget> declared) {
        this.api = api;
        this.declared = declared;
    }

    /** Returns the budgets that select a pod. */
    public List<DisruptionBudget> of(Pod pod) {
        String name = pod.workload();
        Budget limits = api.workload(name).terms().budget().orElse(null);
        if (limits == null) {
            return List.of();
        }
        List<DisruptionBudget> found = declared.stream()
                .filter(each -> each.workloads().contains(name))
                .toList();
        return found.stream().anyMatch(each -> each.limits().equals(limits))
                ? found.stream().filter(each -> meets(pod, each.ofSinglePods())).toList()
                : List.of(new DisruptionBudget(
                        pod.template().terms().namespace(), name, limits, List.of(name), List.of()));
    }

    private boolean meets(Pod pod, List<Requirement> requirements) {
        if (requirements.isEmpty() || api.workload(pod.workload()).kind() != Kind.STATEFUL) {
            return true;
        }
        SortedMap<String, String> labels = new TreeMap<>();
        labels.put(DisruptionBudget.POD_NAME, pod.name());
        labels.put(DisruptionBudget.POD_INDEX, Integer.toString(pod.identity().ordinal()));
        return Labels.match(requirements, labels);
    }

    /** Returns what a budget allows now. */
    public BudgetStatus status(DisruptionBudget budget) {
        List<Requirement> requirements = budget.ofSinglePods();
        List<BudgetStatus.Selected> selected = new ArrayList<>();
        for (Workload workload : api.workloads(budget.workloads())) {
            int pods = 0;
            int healthy = 0;
            for (Pod pod : api.pods(workload.name())) {
                if (!pod.isFinished() && meets(pod, requirements)) {
                    pods++;
                    healthy += pod.isReady() && pod.isActive() ? 1 : 0;
                }
            }
            selected.add(new BudgetStatus.Selected(workload.kind(), workload.replicas(), pods, healthy));
        }
        return BudgetStatus.of(budget.limits(), selected);
    }
}
