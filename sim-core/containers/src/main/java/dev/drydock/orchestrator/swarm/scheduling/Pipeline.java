package dev.drydock.orchestrator.swarm.scheduling;

import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The filters that apply to one group of tasks, with the number of nodes that each refused. */
final class Pipeline {
    private final TaskGroup group;
    private final Filter[] filters;
    private final Map<Filter, Integer> refusals = new EnumMap<>(Filter.class);

    Pipeline(TaskGroup group) {
        this.group = group;
        this.filters = Arrays.stream(Filter.values())
                .filter(filter -> filter.applies(group))
                .toArray(Filter[]::new);
    }

    /** True if the node passes all filters; otherwise counts the refusal for the first filter that refuses it. */
    boolean passes(NodeInfo node) {
        Filter by = refusal(node);
        if (by != null) {
            refusals.merge(by, 1, Integer::sum);
        }
        return by == null;
    }

    /** Returns the first filter that refuses the node, or null. */
    Filter refusal(NodeInfo node) {
        for (Filter filter : filters) {
            if (!filter.passes(group, node)) {
                return filter;
            }
        }
        return null;
    }

    /** Explains the refusals, the most frequent filter first; empty if there were none. */
    String explain() {
        return refusals.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue()))
                .map(each -> each.getKey().explain(each.getValue()))
                .collect(Collectors.joining("; "));
    }
}
