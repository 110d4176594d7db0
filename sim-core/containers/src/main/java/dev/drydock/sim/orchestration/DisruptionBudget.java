package dev.drydock.sim.orchestration;

import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import java.util.List;

/**
 * A PodDisruptionBudget, which counts all pods that it selects together.
 *
 * @param workloads those whose pods its selector matches
 * @param selector may single out pods of a StatefulSet
 */
public record DisruptionBudget(
        String namespace, String name, Budget limits, List<String> workloads, List<Requirement> selector) {
    /** Labels that a StatefulSet gives each of its pods. */
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    public static final String POD_INDEX = "apps.kubernetes.io/pod-index";

    public DisruptionBudget {
        workloads = List.copyOf(workloads);
        selector = List.copyOf(selector);
    }

    /** Returns the requirements that only some pods of its workloads may meet. */
    public List<Requirement> ofSinglePods() {
        return selector.stream()
                .filter(each -> each.key().equals(POD_NAME) || each.key().equals(POD_INDEX))
                .toList();
    }
}
