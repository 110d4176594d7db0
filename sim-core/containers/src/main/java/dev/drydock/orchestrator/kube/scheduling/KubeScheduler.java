package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.orchestration.Decision.Look;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds a node for a pod: filters, scores, then draws among the best (pkg/scheduler/schedule_one.go). In large clusters
 * only some of the nodes are checked, starting after the last one checked for the previous pod.
 */
public final class KubeScheduler {
    /** Returned if there is no node. */
    public static final int NOWHERE = -1;

    /** Id of a pod for which no node can be reserved. */
    private static final long NO_ID = -1;

    private static final String UNNAMED = "node(s) didn't satisfy plugin(s) [NodeAffinity]";
    private static final int LEAST_TO_FIND = 100;
    private static final int LEAST_PERCENT = 5;

    private final NodeTable nodes;
    private final Randomness random;
    private final List<Filter> filters;
    private final List<Score> scores;
    private final int[] feasible;
    private final long[] total;
    private final long[] one;
    private final List<Look> looks = new ArrayList<>();
    private final SortedMap<String, Integer> reasons = new TreeMap<>();
    private final Set<Filter> rejectors = new LinkedHashSet<>();
    private final List<Integer> resolvable = new ArrayList<>();
    private final VolumeBinding volumes = new VolumeBinding();
    private final Nominations nominations = new Nominations();
    /** Number of nodes skipped for the last pod because it names other nodes. */
    private int unnamed;

    /** False once the last pod has a feasible node, because reasons only explain a failure. */
    private boolean keepsReasons;

    private int next;

    /** Creates a scheduler with the default plugins and weights (apis/config/v1/default_plugins.go) as of 1.34. */
    public KubeScheduler(NodeTable nodes, FitStrategy strategy, Randomness random) {
        this(nodes, strategy, BalanceScore.RESULT, random);
    }

    /** Creates a scheduler with these ways to score resources. */
    public KubeScheduler(NodeTable nodes, FitStrategy strategy, BalanceScore balance, Randomness random) {
        this.nodes = nodes;
        this.random = random;
        TaintToleration taints = new TaintToleration();
        NodeAffinity affinity = new NodeAffinity();
        NodeResourcesFit fit = new NodeResourcesFit(strategy);
        PodTopologySpread spread = new PodTopologySpread();
        InterPodAffinity pods = new InterPodAffinity();
        this.filters = List.of(
                new NodeUnschedulable(),
                taints,
                affinity,
                new NodePorts(),
                fit,
                new VolumeRestrictions(),
                volumes,
                spread,
                pods);
        this.scores =
                List.of(taints, affinity, fit, spread, pods, new BalancedAllocation(balance), new ImageLocality());
        this.feasible = new int[nodes.size()];
        this.total = new long[nodes.size()];
        this.one = new long[nodes.size()];
    }

    /** Returns how many feasible nodes are searched for in a cluster of this size (numFeasibleNodesToFind). */
    public static int toFind(int nodes) {
        if (nodes < LEAST_TO_FIND) {
            return nodes;
        }
        int percent = Math.max(LEAST_PERCENT, 50 - nodes / 125);
        return Math.max(LEAST_TO_FIND, nodes * percent / 100);
    }

    /**
     * Chooses a node for a pod.
     *
     * @param explains true to keep the result for each node for {@link #looks}
     * @return its number, or {@link #NOWHERE}
     */
    public int schedule(PodClass pod, boolean explains) {
        return schedule(NO_ID, pod, explains);
    }

    /** Chooses a node for a pod that may have a reserved node. */
    public int schedule(long id, PodClass pod, boolean explains) {
        OptionalInt kept = nominations.of(id);
        if (kept.isPresent() && scheduleOn(id, pod, kept.getAsInt(), explains) != NOWHERE) {
            return kept.getAsInt();
        }
        forget();
        int count = filter(id, pod, explains);
        return count == 0 ? NOWHERE : best(pod, count, explains);
    }

    /** Checks the only node that a pod may run on, as for pods of a DaemonSet; returns it, or {@link #NOWHERE}. */
    public int scheduleOn(long id, PodClass pod, int node, boolean explains) {
        forget();
        unnamed = nodes.size() - 1;
        if (!isAccepted(prepared(pod), id, pod, nodes.node(node), explains)) {
            return NOWHERE;
        }
        if (explains) {
            looks.add(new Look(node, "", new TreeMap<>(), 0));
        }
        return node;
    }

    /** Returns those of these nodes that refuse a pod; {@link #reasons} then says why. */
    public List<Integer> refusing(PodClass pod, List<Integer> among) {
        forget();
        unnamed = 0;
        List<Filter> active = prepared(pod);
        return among.stream()
                .filter(node -> !isAccepted(active, pod, nodes.node(node), false))
                .toList();
    }

    private void forget() {
        keepsReasons = true;
        looks.clear();
        reasons.clear();
        rejectors.clear();
        resolvable.clear();
    }

    private List<Filter> prepared(PodClass pod) {
        List<Filter> active = new ArrayList<>();
        for (Filter filter : filters) {
            if (filter.prepare(pod, nodes)) {
                active.add(filter);
            }
        }
        return active;
    }

    private int filter(long id, PodClass pod, boolean explains) {
        List<Filter> active = prepared(pod);
        List<NodeInfo> candidates = NodeAffinity.candidates(pod, nodes);
        unnamed = nodes.size() - candidates.size();
        if (explains && unnamed > 0) {
            nodes.inOrder().stream()
                    .filter(node -> !candidates.contains(node))
                    .forEach(node -> looks.add(Look.refused(node.number, "NodeAffinity: " + UNNAMED)));
        }
        int wanted = toFind(candidates.size());
        int count = 0;
        int looked = 0;
        int at = candidates.isEmpty() ? 0 : next % candidates.size();
        for (; looked < candidates.size() && count < wanted; looked++) {
            NodeInfo node = candidates.get(at);
            at = at + 1 == candidates.size() ? 0 : at + 1;
            if (isAccepted(active, id, pod, node, explains)) {
                feasible[count++] = node.number;
                keepsReasons = explains;
            }
        }
        next = nodes.size() == 0 ? 0 : (next + looked) % nodes.size();
        return count;
    }

    /**
     * True if all filters accept a node, both as it is and with the pods of at least the same priority for which it is
     * reserved (RunFilterPluginsWithNominatedPods).
     */
    private boolean isAccepted(List<Filter> active, long id, PodClass pod, NodeInfo node, boolean explains) {
        if (!isAccepted(active, pod, node, explains)) {
            return false;
        }
        List<PlacedPod> ahead = nominations.aheadOf(id, pod.terms().priority(), node.number);
        if (ahead.isEmpty()) {
            return true;
        }
        ahead.forEach(each -> nodes.add(node.number, each));
        boolean accepted = isAccepted(prepared(pod), pod, node, explains);
        ahead.forEach(each -> nodes.remove(node.number, each));
        prepared(pod);
        return accepted;
    }

    private boolean isAccepted(List<Filter> active, PodClass pod, NodeInfo node, boolean explains) {
        for (int i = 0; i < active.size(); i++) {
            Filter filter = active.get(i);
            if (filter.refuses(pod, node) != null) {
                if (keepsReasons) {
                    refused(filter, pod, node, explains);
                }
                return false;
            }
        }
        return true;
    }

    private void refused(Filter by, PodClass pod, NodeInfo node, boolean explains) {
        rejectors.add(by);
        if (by.isResolvable(pod, node)) {
            resolvable.add(node.number);
        }
        List<String> all = by.reasons(pod, node);
        all.forEach(reason -> reasons.merge(reason, 1, Integer::sum));
        if (explains) {
            looks.add(Look.refused(node.number, by.name() + ": " + String.join(", ", all)));
        }
    }

    private int best(PodClass pod, int count, boolean explains) {
        List<SortedMap<String, Double>> details = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            total[i] = 0;
            if (explains) {
                details.add(new TreeMap<>());
            }
        }
        for (Score score : scores) {
            if (score.prepare(pod, nodes, feasible, count)) {
                score.scoreAll(pod, nodes, feasible, count, one);
                score.normalise(one, count);
                int weight = score.weight();
                for (int i = 0; i < count; i++) {
                    total[i] += weight * one[i];
                }
                for (int i = 0; explains && i < count; i++) {
                    details.get(i).put(score.name(), (double) weight * one[i]);
                }
            }
        }
        if (explains) {
            for (int i = 0; i < count; i++) {
                looks.add(new Look(feasible[i], "", details.get(i), total[i]));
            }
        }
        return drawn(count);
    }

    /** Draws one of the best nodes with equal probability (selectHost). */
    private int drawn(int count) {
        int best = 0;
        int ties = 1;
        for (int i = 1; i < count; i++) {
            if (total[i] > total[best]) {
                best = i;
                ties = 1;
            } else if (total[i] == total[best] && random.nextInt(++ties) == 0) {
                best = i;
            }
        }
        return feasible[best];
    }

    /** Returns the result for each node in the last {@link #schedule} with {@code explains}. */
    public List<Look> looks() {
        return List.copyOf(looks);
    }

    /** Explains why the last pod has no node, as the event FailedScheduling does (framework/types.go, FitError). */
    public String failure() {
        return failureClause() + ".";
    }

    /** Returns the {@link #failure} for use within a sentence. */
    public String failureClause() {
        return "0/" + nodes.size() + " nodes are available: " + reasons();
    }

    /** Lists the reasons against the last pod, each after its number of nodes. */
    public String reasons() {
        List<String> sorted = new ArrayList<>();
        reasons.forEach((reason, count) -> sorted.add(count + " " + reason));
        if (unnamed > 0) {
            sorted.add(unnamed + " " + UNNAMED);
        }
        sorted.sort(Comparator.naturalOrder());
        return String.join(", ", sorted);
    }

    /** Returns the plugins that refused a node to the last pod. */
    public List<Filter> rejectors() {
        return filters.stream().filter(rejectors::contains).toList();
    }

    /** Returns the nodes that refused the last pod and might accept it if some of their pods were removed. */
    List<Integer> resolvable() {
        return List.copyOf(resolvable);
    }

    /** True if a pod fits on a node in its current state; used to test the removal of pods. */
    boolean fits(long id, PodClass pod, int node) {
        if (!passes(pod, node)) {
            return false;
        }
        List<PlacedPod> ahead = nominations.aheadOf(id, pod.terms().priority(), node);
        ahead.forEach(each -> nodes.add(node, each));
        boolean fits = ahead.isEmpty() || passes(pod, node);
        ahead.forEach(each -> nodes.remove(node, each));
        return fits;
    }

    private boolean passes(PodClass pod, int node) {
        for (Filter filter : filters) {
            if (filter.prepare(pod, nodes) && filter.refuses(pod, nodes.node(node)) != null) {
                return false;
            }
        }
        return true;
    }

    /** Returns the nodes reserved for pods. */
    public Nominations nominations() {
        return nominations;
    }

    /** Returns the plugin that knows which volume each claim has. */
    public VolumeBinding volumes() {
        return volumes;
    }

    public NodeTable nodes() {
        return nodes;
    }
}
