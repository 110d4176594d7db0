package dev.drydock.orchestrator.swarm.scheduling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Nodes grouped by the values of the labels that tasks are spread over, one level per preference (swarmkit, {@code
 * manager/scheduler/decision_tree.go} and {@code nodeset.go}). A node without a label belongs to the branch of the
 * empty value.
 */
final class DecisionTree {
    private final SequencedMap<String, DecisionTree> next = new LinkedHashMap<>();
    private final List<NodeInfo> nodes = new ArrayList<>();
    /** Active tasks of the service in this subtree when the tree was built. */
    private int tasks;

    /** Builds a tree of the nodes that pass the filters; branches are in the order of their first nodes. */
    static DecisionTree of(List<NodeInfo> all, TaskGroup group, Pipeline filters) {
        DecisionTree root = new DecisionTree();
        List<String> labels = group.preferences().stream()
                .map(Constraint::labelOf)
                .filter(label -> label != null)
                .toList();
        for (NodeInfo node : all) {
            DecisionTree leaf = root;
            int active = node.active(group.service());
            leaf.tasks += active;
            for (String label : labels) {
                leaf = leaf.next.computeIfAbsent(node.label(label), value -> new DecisionTree());
                leaf.tasks += active;
            }
            if (filters.passes(node)) {
                leaf.nodes.add(node);
            }
        }
        return root;
    }

    boolean isLeaf() {
        return next.isEmpty();
    }

    List<DecisionTree> branches() {
        return List.copyOf(next.values());
    }

    int tasks() {
        return tasks;
    }

    /** Returns up to {@code atMost} nodes that still pass the filters, best first. */
    List<NodeInfo> best(int atMost, Comparator<NodeInfo> order, Pipeline filters) {
        nodes.removeIf(node -> filters.refusal(node) != null);
        nodes.sort(order);
        return new ArrayList<>(nodes.subList(0, Math.min(atMost, nodes.size())));
    }
}
