package dev.drydock.orchestrator.placement;

import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Evaluates the label selectors of manifests, for every orchestrator. */
public final class Selectors {
    private Selectors() {}

    /** True if a pod affinity term of a workload selects its own pods. */
    public static boolean selectsItself(PodTerm term, WorkloadSpec workload) {
        return term.selector().stream().allMatch(each -> switch (each.operator()) {
            case OWN -> true;
            case NOT_OWN -> false;
            default -> holds(each, labels(workload).get(each.key()));
        });
    }

    /** Returns the labels of a workload's pods, with their namespace. */
    public static SortedMap<String, String> labels(WorkloadSpec workload) {
        SortedMap<String, String> labels = new TreeMap<>(workload.labels());
        labels.put(PodTerm.NAMESPACE, workload.kube().orElse(KubeTerms.DEFAULT).namespace());
        return labels;
    }

    /** True if a label's value, null if it is absent, meets a requirement. */
    public static boolean holds(Requirement requirement, String value) {
        return switch (requirement.operator()) {
            case IN -> value != null && requirement.values().contains(value);
            case NOT_IN -> value == null || !requirement.values().contains(value);
            case EXISTS -> value != null;
            case DOES_NOT_EXIST -> value == null;
            case GT -> compared(value, requirement.values()) > 0;
            case LT -> compared(value, requirement.values()) < 0;
            case OWN, NOT_OWN -> throw new IllegalStateException("depends on a pod: " + requirement);
        };
    }

    /** Returns 0 if they cannot be compared. */
    private static int compared(String value, List<String> bounds) {
        boolean whole = value != null
                && value.matches("-?\\d{1,18}")
                && bounds.size() == 1
                && bounds.getFirst().matches("-?\\d{1,18}");
        return whole ? Long.compare(Long.parseLong(value), Long.parseLong(bounds.getFirst())) : 0;
    }
}
