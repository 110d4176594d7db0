package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.container.ImageSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * All nodes and their pods. Pods are counted by group for each node and for each value of a topology label as they come
 * and go, so that queries need not iterate over pods. A group contains the pods of one class; terminating pods are in
 * separate groups.
 */
public final class NodeTable {
    private final List<NodeInfo> nodes = new ArrayList<>();
    private final List<NodeInfo> inOrder;
    private final Map<Group, Integer> index = new LinkedHashMap<>();

    /**
     * The latest two lookups in {@link #index} for each workload: comparing classes is expensive, and most pods have the
     * class of the current revision or of the one before.
     */
    private final Map<String, List<Lookup>> staying = new HashMap<>();

    private final Map<String, List<Lookup>> terminating = new HashMap<>();

    private final List<Group> groups = new ArrayList<>();
    private final Map<String, List<Integer>> byWorkload = new LinkedHashMap<>();
    private final List<int[]> counts = new ArrayList<>();
    private final List<Integer> totals = new ArrayList<>();
    private final Map<String, Topology> topologies = new LinkedHashMap<>();
    private final Map<String, Integer> nodesByImage = new LinkedHashMap<>();
    private boolean anyTerms;
    private boolean anyTaints;
    private boolean anyCordon;

    private record Group(PodClass kind, boolean isTerminating) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Group that && isTerminating == that.isTerminating && kind.equals(that.kind);
        }

        /** Leaves out the terms, which take long to hash and rarely tell classes apart. */
        @Override
        public int hashCode() {
            return Objects.hash(kind.workload(), kind.labels(), kind.requests(), isTerminating);
        }
    }

    private record Lookup(PodClass kind, int number) {}

    /** Creates nodes without pods. Each takes 110 pods, or the number given by its resource {@code pods}. */
    public NodeTable(List<MachineSpec> machines) {
        this(machines, NodeInfo.MOST_PODS);
    }

    /**
     * Creates nodes without pods. Each takes {@code mostPods} pods, or the number given by its resource {@code pods}.
     */
    NodeTable(List<MachineSpec> machines, long mostPods) {
        for (int i = 0; i < machines.size(); i++) {
            nodes.add(new NodeInfo(i, machines.get(i), mostPods));
            anyTaints |= !machines.get(i).taints().isEmpty();
        }
        inOrder = KubeScheduler.toFind(nodes.size()) < nodes.size() ? byTurns(nodes) : nodes;
    }

    /** The values of a topology label: the value of each node, and the number of pods of each class for each value. */
    final class Topology {
        /** Number of each node's value; -1 without one. */
        final int[] value = new int[nodes.size()];

        final int values;
        private final List<int[]> byGroup = new ArrayList<>();

        private Topology(String key) {
            SortedMap<String, Integer> numbers = new TreeMap<>();
            for (NodeInfo node : nodes) {
                String text = node.labels.get(key);
                value[node.number] = text == null ? -1 : numbers.computeIfAbsent(text, each -> numbers.size());
            }
            values = numbers.size();
            for (int[] count : counts) {
                byGroup.add(summed(count));
            }
        }

        private int[] summed(int[] count) {
            int[] sums = new int[values];
            for (int node = 0; node < count.length; node++) {
                if (value[node] >= 0) {
                    sums[value[node]] += count[node];
                }
            }
            return sums;
        }

        /** Returns the number of pods of these groups for each value; must not be modified. */
        int[] of(List<Integer> chosen) {
            if (chosen.size() == 1) {
                return byGroup.get(chosen.getFirst());
            }
            int[] sums = new int[values];
            for (int each : chosen) {
                int[] one = byGroup.get(each);
                for (int i = 0; i < values; i++) {
                    sums[i] += one[i];
                }
            }
            return sums;
        }
    }

    public int size() {
        return nodes.size();
    }

    /**
     * Returns all nodes in the order in which the scheduler checks them. Zones alternate, so that none is missed if
     * only some of the nodes are checked (pkg/scheduler/backend/cache/node_tree.go, list).
     */
    List<NodeInfo> inOrder() {
        return inOrder;
    }

    private static List<NodeInfo> byTurns(List<NodeInfo> nodes) {
        Map<List<String>, List<NodeInfo>> zones = new LinkedHashMap<>();
        for (NodeInfo node : nodes) {
            zones.computeIfAbsent(List.of(node.machine.region(), node.machine.zone()), zone -> new ArrayList<>())
                    .add(node);
        }
        List<NodeInfo> ordered = new ArrayList<>();
        for (int turn = 0; ordered.size() < nodes.size(); turn++) {
            for (List<NodeInfo> zone : zones.values()) {
                if (turn < zone.size()) {
                    ordered.add(zone.get(turn));
                }
            }
        }
        return ordered;
    }

    /** Returns a node by the number of its machine. */
    public NodeInfo node(int number) {
        return nodes.get(number);
    }

    /** Adds a pod to a node. */
    public void add(int node, PlacedPod pod) {
        add(node, podsOn(node).size(), pod);
    }

    /** Adds a pod at an index of a node's pods. */
    public void add(int node, int index, PlacedPod pod) {
        nodes.get(node).add(index, pod);
        count(node, pod, 1);
    }

    /** Sets the state of the pod at an index. */
    public void update(int node, int index, long startNanos, boolean isTerminating) {
        List<PlacedPod> pods = nodes.get(node).pods;
        PlacedPod before = pods.get(index);
        if (before.startNanos() != startNanos || before.isTerminating() != isTerminating) {
            pods.set(index, new PlacedPod(before.id(), before.kind(), startNanos, isTerminating));
        }
        if (before.isTerminating() != isTerminating) {
            count(node, before, -1);
            count(node, pods.get(index), 1);
        }
    }

    /** Removes a pod from a node. */
    public void remove(int node, PlacedPod pod) {
        int index = podsOn(node).indexOf(pod);
        if (index < 0) {
            throw new IllegalArgumentException(
                    "pod " + pod.id() + " is not on " + nodes.get(node).machine.name());
        }
        removeAt(node, index);
    }

    /** Removes and returns the pod at an index. */
    public PlacedPod removeAt(int node, int index) {
        PlacedPod pod = nodes.get(node).remove(index);
        count(node, pod, -1);
        return pod;
    }

    /** Returns a view of the pods on a node; must not be modified. */
    public List<PlacedPod> podsOn(int node) {
        return nodes.get(node).pods;
    }

    /** Removes all pods from a node. */
    public void clear(int node) {
        for (int index = podsOn(node).size() - 1; index >= 0; index--) {
            removeAt(node, index);
        }
    }

    /** Sets the taints and the cordon of a node. */
    public void state(int node, List<Taint> taints, boolean unschedulable) {
        nodes.get(node).taints = List.copyOf(taints);
        nodes.get(node).unschedulable = unschedulable;
        anyTaints |= !taints.isEmpty();
        anyCordon |= unschedulable;
    }

    /** Sets how many pods a node takes, and returns the previous limit. */
    public long limitPods(int node, long most) {
        long previous = nodes.get(node).capacityPods;
        nodes.get(node).capacityPods = most;
        return previous;
    }

    /** True if any node has had a taint. */
    boolean anyTaints() {
        return anyTaints;
    }

    /** True if any node has been cordoned. */
    boolean anyCordon() {
        return anyCordon;
    }

    private void count(int node, PlacedPod pod, int by) {
        int number = numberOf(pod);
        counts.get(number)[node] += by;
        totals.set(number, totals.get(number) + by);
        for (Topology topology : topologies.values()) {
            if (topology.value[node] >= 0) {
                topology.byGroup.get(number)[topology.value[node]] += by;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // an equal class that is another object takes the slower way
    private int numberOf(PlacedPod pod) {
        Map<String, List<Lookup>> latest = pod.isTerminating() ? terminating : staying;
        List<Lookup> known = latest.getOrDefault(pod.kind().workload(), List.of());
        for (Lookup each : known) {
            if (each.kind() == pod.kind()) {
                return each.number();
            }
        }
        int number = numberOf(new Group(pod.kind(), pod.isTerminating()));
        Lookup made = new Lookup(pod.kind(), number);
        latest.put(pod.kind().workload(), known.isEmpty() ? List.of(made) : List.of(made, known.getFirst()));
        return number;
    }

    private int numberOf(Group group) {
        Integer known = index.get(group);
        if (known != null) {
            return known;
        }
        int number = groups.size();
        index.put(group, number);
        groups.add(group);
        byWorkload
                .computeIfAbsent(group.kind().workload(), workload -> new ArrayList<>())
                .add(number);
        counts.add(new int[nodes.size()]);
        totals.add(0);
        topologies.values().forEach(topology -> topology.byGroup.add(new int[topology.values]));
        anyTerms |= hasTerms(group.kind());
        return number;
    }

    private static boolean hasTerms(PodClass kind) {
        var affinity = kind.terms().affinity();
        return !affinity.requiredApart().isEmpty()
                || !affinity.preferredApart().isEmpty()
                || !affinity.requiredPods().isEmpty()
                || !affinity.preferredPods().isEmpty();
    }

    /** True if any class of pods seen so far has affinity or anti-affinity to pods. */
    boolean anyPodTerms() {
        return anyTerms;
    }

    Topology topology(String key) {
        Topology topology = topologies.get(key);
        if (topology == null) {
            topology = new Topology(key);
            topologies.put(key, topology);
        }
        return topology;
    }

    /** Returns the numbers of the groups with pods of a matching class. */
    List<Integer> matching(Predicate<PodClass> chosen) {
        List<Integer> matching = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            if (totals.get(i) > 0 && chosen.test(groups.get(i).kind())) {
                matching.add(i);
            }
        }
        return matching;
    }

    /** Returns the same without terminating pods. */
    List<Integer> staying(Predicate<PodClass> chosen) {
        List<Integer> matching = matching(chosen);
        matching.removeIf(number -> groups.get(number).isTerminating());
        return matching;
    }

    /** Returns the same for the pods of one workload. */
    List<Integer> staying(String workload, Predicate<PodClass> chosen) {
        List<Integer> staying = new ArrayList<>();
        for (int number : byWorkload.getOrDefault(workload, List.of())) {
            Group group = groups.get(number);
            if (totals.get(number) > 0 && !group.isTerminating() && chosen.test(group.kind())) {
                staying.add(number);
            }
        }
        return staying;
    }

    /** Returns the number of pods of these groups on a node. */
    int count(int node, List<Integer> chosen) {
        int sum = 0;
        for (int each : chosen) {
            sum += counts.get(each)[node];
        }
        return sum;
    }

    /** Returns the class of a group's pods. */
    PodClass kind(int number) {
        return groups.get(number).kind();
    }

    /** Records that a node has pulled the images of a pod. */
    public void pulled(int node, PodClass kind) {
        for (ImageSpec image : kind.images()) {
            if (nodes.get(node).images.add(image.name())) {
                nodesByImage.merge(image.name(), 1, Integer::sum);
            }
        }
    }

    /** Returns the number of nodes that have an image. */
    int having(String image) {
        return nodesByImage.getOrDefault(image, 0);
    }
}
