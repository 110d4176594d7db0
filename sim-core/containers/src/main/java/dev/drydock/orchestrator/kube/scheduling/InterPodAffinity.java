package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodAssigned;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.TaintsChanged;
import dev.drydock.orchestrator.kube.scheduling.NodeTable.Topology;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Affinity and anti-affinity between pods (plugins/interpodaffinity: filtering.go, scoring.go). */
final class InterPodAffinity implements Filter, Score {
    /** Weight of an existing pod's required terms in the score of the incoming pod (hardPodAffinityWeight). */
    private static final int HARD_WEIGHT = 1;

    private final List<Domains> near = new ArrayList<>();
    private final List<Domains> apart = new ArrayList<>();
    /** Domains from which existing pods' anti-affinity excludes the incoming one. */
    private final List<Domains> excluded = new ArrayList<>();

    private final List<Domains> wishes = new ArrayList<>();
    private boolean first;

    /** The domains of a topology label, with the number of relevant pods in each. */
    private static final class Domains {
        private final Topology topology;
        private final int[] counts;
        private final long weight;

        Domains(Topology topology, int[] counts, long weight) {
            this.topology = topology;
            this.counts = counts;
            this.weight = weight;
        }

        boolean isEmpty() {
            return Arrays.stream(counts).allMatch(count -> count == 0);
        }

        boolean has(NodeInfo node) {
            int value = topology.value[node.number];
            return value >= 0 && counts[value] > 0;
        }

        long at(NodeInfo node) {
            int value = topology.value[node.number];
            return value < 0 ? 0 : weight * counts[value];
        }
    }

    @Override
    public boolean prepare(PodClass pod, NodeTable nodes) {
        near.clear();
        apart.clear();
        excluded.clear();
        Affinity own = pod.terms().affinity();
        if (!nodes.anyPodTerms()
                && own.requiredPods().isEmpty()
                && own.requiredApart().isEmpty()) {
            return false;
        }
        List<PodTerm> together = own.requiredPods();
        // One pod must match all terms; it counts in the domain of each.
        List<Integer> matching = nodes.matching(other -> matchesAll(together, other));
        together.forEach(term -> near.add(domains(term, nodes, matching, 1)));
        // The first pod of a series with affinity to itself may go to any node with the labels.
        first = near.stream().allMatch(Domains::isEmpty) && matchesAll(together, pod);
        own.requiredApart().forEach(term -> apart.add(domains(term, nodes, 1)));
        for (int group :
                nodes.matching(other -> matchesAny(other.terms().affinity().requiredApart(), pod))) {
            for (PodTerm term : nodes.kind(group).terms().affinity().requiredApart()) {
                if (matches(term, pod)) {
                    excluded.add(domains(term, nodes, List.of(group), 1));
                }
            }
        }
        return !near.isEmpty() || !apart.isEmpty() || !excluded.isEmpty();
    }

    private static Domains domains(PodTerm term, NodeTable nodes, long weight) {
        return domains(term, nodes, nodes.matching(other -> matches(term, other)), weight);
    }

    private static Domains domains(PodTerm term, NodeTable nodes, List<Integer> groups, long weight) {
        Topology topology = nodes.topology(term.topologyKey());
        return new Domains(topology, topology.of(groups), weight);
    }

    private static boolean matches(PodTerm term, PodClass other) {
        return Labels.match(term.selector(), other.labels());
    }

    private static boolean matchesAll(List<PodTerm> terms, PodClass other) {
        return !terms.isEmpty() && terms.stream().allMatch(term -> matches(term, other));
    }

    private static boolean matchesAny(List<PodTerm> terms, PodClass other) {
        return terms.stream().anyMatch(term -> matches(term, other));
    }

    @Override
    public String refuses(PodClass pod, NodeInfo node) {
        if (lacksAffinity(node)) {
            return "node(s) didn't match pod affinity rules";
        }
        for (Domains each : apart) {
            if (each.has(node)) {
                return "node(s) didn't match pod anti-affinity rules";
            }
        }
        for (Domains each : excluded) {
            if (each.has(node)) {
                return "node(s) didn't satisfy existing pods anti-affinity rules";
            }
        }
        return null;
    }

    private boolean lacksAffinity(NodeInfo node) {
        for (Domains each : near) {
            boolean labelled = each.topology.value[node.number] >= 0;
            if (!labelled || (!first && !each.has(node))) {
                return true;
            }
        }
        return false;
    }

    /** Unmet affinity cannot be met by removing pods. */
    @Override
    public boolean isResolvable(PodClass pod, NodeInfo node) {
        return !lacksAffinity(node);
    }

    /**
     * The deletion of a pod is not considered to help affinity, although it can: a series with affinity to itself may
     * start elsewhere once its last pod is gone (kubernetes/kubernetes#141354).
     */
    @Override
    public boolean isWorthRetrying(PodClass pod, ClusterEvent event) {
        Affinity own = pod.terms().affinity();
        return switch (event) {
            case PodAssigned assigned -> matchesAll(own.requiredPods(), assigned.pod());
            case PodDeleted deleted ->
                matchesAny(own.requiredApart(), deleted.pod())
                        || matchesAny(deleted.pod().terms().affinity().requiredApart(), pod);
            case TaintsChanged change -> false;
        };
    }

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public boolean prepare(PodClass pod, NodeTable nodes, int[] feasible, int count) {
        wishes.clear();
        Affinity own = pod.terms().affinity();
        own.preferredPods().forEach(term -> wishes.add(domains(term, nodes, term.weight())));
        own.preferredApart().forEach(term -> wishes.add(domains(term, nodes, -term.weight())));
        if (nodes.anyPodTerms()) {
            for (int group : nodes.matching(other -> !other.terms().affinity().equals(Affinity.NONE))) {
                addPreferencesOf(nodes.kind(group), group, pod, nodes);
            }
        }
        return !wishes.isEmpty();
    }

    /** Adds the preferences of existing pods about the incoming one. */
    private void addPreferencesOf(PodClass there, int number, PodClass pod, NodeTable nodes) {
        Affinity affinity = there.terms().affinity();
        affinity.requiredPods().forEach(term -> addPreference(term, HARD_WEIGHT, number, pod, nodes));
        affinity.preferredPods().forEach(term -> addPreference(term, term.weight(), number, pod, nodes));
        affinity.preferredApart().forEach(term -> addPreference(term, -term.weight(), number, pod, nodes));
    }

    private void addPreference(PodTerm term, long weight, int number, PodClass pod, NodeTable nodes) {
        if (matches(term, pod)) {
            wishes.add(domains(term, nodes, List.of(number), weight));
        }
    }

    @Override
    public long score(PodClass pod, NodeInfo node) {
        long sum = 0;
        for (Domains each : wishes) {
            sum += each.at(node);
        }
        return sum;
    }

    @Override
    public void normalise(long[] scores, int count) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            least = Math.min(least, scores[i]);
            most = Math.max(most, scores[i]);
        }
        long range = most - least;
        for (int i = 0; i < count; i++) {
            scores[i] = range > 0 ? (long) (MOST * ((double) (scores[i] - least) / range)) : 0;
        }
    }
}
