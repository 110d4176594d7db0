package dev.drydock.orchestrator.placement.flow;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A network of arcs with capacities and costs, and its minimum-cost flow: successive shortest paths with potentials
 * (Edmonds and Karp, Theoretical Improvements in Algorithmic Efficiency for Network Flow Problems, JACM 19(2), 1972;
 * Tomizawa 1971), by Dijkstra's algorithm. Costs are at least 0, so the initial potentials are 0. It is tested against
 * brute force and needs no graph library for up to some 10,000 containers.
 */
public final class FlowNetwork {
    private static final long FAR = Long.MAX_VALUE / 4;

    private final int nodes;
    private final int[] first;
    /** Arcs in pairs: each arc is followed by its reverse. */
    private int[] to = new int[16];

    private int[] next = new int[16];
    private long[] capacity = new long[16];
    private long[] cost = new long[16];
    private int arcs;

    private final long[] potential;
    private final long[] distance;
    /** The arc by which a node was reached; -1 - i for arc i of a fan that has not been added yet. */
    private final int[] via;

    private final int[] previous;
    private final NearestFirst reached;
    /** By node; null without a fan. */
    private final Outlet[] outlets;

    private int searches;

    /**
     * Arcs of capacity 1, of which many nodes of one network can each have a copy. A search follows them from one of
     * these nodes, and from another only where that can be shorter; an arc takes memory only once it has carried flow.
     */
    public static final class Fan {
        private final int[] to;
        private final long[] cost;
        /** The last search that followed it, and the nearest node from which it did, with its real distance. */
        private int search;

        private Outlet nearest;
        private long length;

        /**
         * Creates arcs to these nodes.
         *
         * @throws IllegalArgumentException if a cost is negative
         */
        public Fan(int[] to, long[] cost) {
            if (Arrays.stream(cost).anyMatch(each -> each < 0)) {
                throw new IllegalArgumentException("the cost of an arc must be at least 0");
            }
            this.to = to.clone();
            this.cost = cost.clone();
        }
    }

    /** One node's copy of a fan. */
    private static final class Outlet {
        private final Fan fan;
        /** Indexes of the arcs that have been added as ordinary ones. */
        private final BitSet added = new BitSet();
        /** Their numbers, by index. */
        private final SortedMap<Integer, Integer> arcs = new TreeMap<>();

        Outlet(Fan fan) {
            this.fan = fan;
        }
    }

    /** Creates a network of nodes, numbered from 0, without arcs. */
    public FlowNetwork(int nodes) {
        this.nodes = nodes;
        first = new int[nodes];
        Arrays.fill(first, -1);
        potential = new long[nodes];
        distance = new long[nodes];
        via = new int[nodes];
        previous = new int[nodes];
        reached = new NearestFirst(distance);
        outlets = new Outlet[nodes];
    }

    /**
     * Adds an arc.
     *
     * @return the number of the arc, for {@link #flow}
     * @throws IllegalArgumentException if its capacity or its cost is negative
     */
    public int arc(int from, int toNode, long most, long costEach) {
        if (most < 0 || costEach < 0) {
            throw new IllegalArgumentException("capacity and cost of an arc must be at least 0");
        }
        int number = arcs;
        add(from, toNode, most, costEach);
        add(toNode, from, 0, -costEach);
        return number;
    }

    private void add(int from, int toNode, long most, long costEach) {
        if (arcs == to.length) {
            to = Arrays.copyOf(to, 2 * arcs);
            next = Arrays.copyOf(next, 2 * arcs);
            capacity = Arrays.copyOf(capacity, 2 * arcs);
            cost = Arrays.copyOf(cost, 2 * arcs);
        }
        to[arcs] = toNode;
        capacity[arcs] = most;
        cost[arcs] = costEach;
        next[arcs] = first[from];
        first[from] = arcs++;
    }

    /** Gives a node its own copy of the arcs of a fan; a node can have only one. */
    public void arcs(int from, Fan fan) {
        outlets[from] = new Outlet(fan);
    }

    /** Returns the indexes of the arcs of a node's fan that carry flow, ascending. */
    public List<Integer> flowing(int from) {
        return outlets[from].arcs.entrySet().stream()
                .filter(each -> flow(each.getValue()) > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the flow through an arc. */
    public long flow(int arc) {
        return capacity[arc + 1];
    }

    /**
     * Sends as much as possible from a source to a sink, at the least cost.
     *
     * @return the amount sent
     */
    public long send(int source, int sink) {
        long sent = 0;
        while (reach(source, sink)) {
            long most = FAR;
            for (int node = sink; node != source; node = previous[node]) {
                if (via[node] < 0) {
                    via[node] = addFromFan(previous[node], -1 - via[node]);
                }
                most = Math.min(most, capacity[via[node]]);
            }
            for (int node = sink; node != source; node = previous[node]) {
                capacity[via[node]] -= most;
                capacity[via[node] ^ 1] += most;
            }
            sent += most;
        }
        return sent;
    }

    private int addFromFan(int from, int index) {
        Outlet outlet = outlets[from];
        int arc = arc(from, outlet.fan.to[index], 1, outlet.fan.cost[index]);
        outlet.added.set(index);
        outlet.arcs.put(index, arc);
        return arc;
    }

    /** Returns the total cost of the flow. */
    public long cost() {
        long sum = 0;
        for (int arc = 0; arc < arcs; arc += 2) {
            sum += flow(arc) * cost[arc];
        }
        return sum;
    }

    /** Finds the shortest path over the remaining capacity, by reduced costs, which potentials keep at 0 or above. */
    private boolean reach(int source, int sink) {
        Arrays.fill(distance, FAR);
        distance[source] = 0;
        reached.clear();
        reached.nearer(source);
        searches++;
        while (!reached.isEmpty()) {
            int nearest = reached.remove();
            if (nearest == sink) {
                break;
            }
            relax(nearest);
        }
        if (distance[sink] == FAR) {
            return false;
        }
        for (int node = 0; node < nodes; node++) {
            potential[node] += Math.min(distance[node], distance[sink]);
        }
        return true;
    }

    private void relax(int node) {
        long length = distance[node] + potential[node];
        for (int arc = first[node]; arc >= 0; arc = next[arc]) {
            if (capacity[arc] > 0) {
                offer(node, arc, to[arc], length + cost[arc]);
            }
        }
        if (outlets[node] != null) {
            relax(node, outlets[node], length);
        }
    }

    private void relax(int node, Outlet outlet, long length) {
        Fan fan = outlet.fan;
        if (fan.search == searches && fan.length <= length) {
            // A node at most as far has offered the same arcs, except those that may be full there.
            BitSet left = fan.nearest.added;
            for (int i = left.nextSetBit(0); i >= 0; i = left.nextSetBit(i + 1)) {
                offer(node, outlet, i, length);
            }
            return;
        }
        fan.search = searches;
        fan.nearest = outlet;
        fan.length = length;
        int[] targets = fan.to;
        long[] costs = fan.cost;
        for (int i = 0; i < targets.length; i++) {
            // Most arcs fail this test, which saves the call.
            if (length + costs[i] - potential[targets[i]] < distance[targets[i]]) {
                offer(node, outlet, i, length);
            }
        }
    }

    private void offer(int node, Outlet outlet, int index, long length) {
        if (!outlet.added.get(index)) {
            offer(node, -1 - index, outlet.fan.to[index], length + outlet.fan.cost[index]);
        }
    }

    /** Takes an arc as the way to a node if the path over it, of this real length, is the shortest so far. */
    private void offer(int from, int arc, int node, long length) {
        if (length - potential[node] < distance[node]) {
            distance[node] = length - potential[node];
            via[node] = arc;
            previous[node] = from;
            reached.nearer(node);
        }
    }
}
