package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import java.util.List;

/** Node selectors, and required and preferred node affinity (plugins/nodeaffinity). */
final class NodeAffinity implements Filter, Score {
    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        return Labels.selectsNodes(pod.terms());
    }

    /**
     * Returns the nodes to check: those that a pod names if each of its terms names some, as for the pods of a
     * DaemonSet; otherwise all (PreFilter).
     */
    static List<NodeInfo> candidates(PodClass pod, NodeTable nodes) {
        List<NodeTerm> terms = pod.terms().affinity().requiredNodes();
        if (terms.isEmpty() || !terms.stream().allMatch(NodeAffinity::namesNodes)) {
            return nodes.inOrder();
        }
        return nodes.inOrder().stream()
                .filter(node -> terms.stream()
                        .anyMatch(term -> Labels.match(
                                term.requirements().stream()
                                        .filter(NodeAffinity::isName)
                                        .toList(),
                                node.labels)))
                .toList();
    }

    private static boolean namesNodes(NodeTerm term) {
        return term.requirements().stream().anyMatch(NodeAffinity::isName);
    }

    private static boolean isName(Requirement requirement) {
        return requirement.key().equals(Labels.NAME) && requirement.operator() == Operator.IN;
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        return Labels.select(pod.terms(), node.labels) ? null : "node(s) didn't match Pod's node affinity/selector";
    }

    @Override
    public boolean isResolvable(PodClass pod, NodeInfo node) {
        return false;
    }

    /** Labels of nodes do not change. */
    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        return false;
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean prepare(PodClass pod, NodeTable nodes, int[] feasible, int count) {
        return !pod.terms().affinity().preferredNodes().isEmpty();
    }

    @Override
    public long score(PodClass pod, NodeInfo node) {
        long sum = 0;
        for (NodeTerm term : pod.terms().affinity().preferredNodes()) {
            if (Labels.match(term, node.labels)) {
                sum += term.weight();
            }
        }
        return sum;
    }

    @Override
    public void normalise(long[] scores, int count) {
        Score.proportional(scores, count, false);
    }
}
