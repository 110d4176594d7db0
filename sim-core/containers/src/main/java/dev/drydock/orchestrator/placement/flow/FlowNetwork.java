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
 *
 * <p>A search visits nodes by distance and then by number, which decides between paths of equal cost. Once it has reached
 * a node with an open arc to the sink, it ignores every node that it would visit after the sink. So it costs as much as
 * it visits, however large the network is. Most paths are as short as the one before, so a search first follows only
 * the arcs whose reduced cost is 0.
 */
public final class FlowNetwork {
    private static final long FAR = Long.MAX_VALUE / 4;

    private final int[] first;
    /** Arcs in pairs: each arc is followed by its reverse. */
    private int[] to = new int[16];

    private int[] next = new int[16];
    private long[] capacity = new long[16];
    private long[] cost = new long[16];
    private int arcs;

    /** Never above 0. The sink's potential is fixed, so a search need update only the nodes that it has reached. */
    private final long[] potential;

    private final long[] distance;
    /** The arc by which a node was reached; -1 - i for arc i of a fan that has not been added yet. */
    private final int[] via;

    private final int[] previous;
    private final NearestFirst reached;
    /** By node; null without a fan. */
    private final Outlet[] outlets;

    /** By node, an arc to the sink; -1 without one. */
    private final int[] exits;
    /** The nodes whose distance is not {@link #FAR}. */
    private final int[] touched;

    private int touchedCount;
    private int searches;
    /** How often the potentials have changed. */
    private int changes;
    /** The distance and the number of the last node that this search can visit, as far as is known. */
    private long lastDistance;

    private int lastNode;

    /**
     * Arcs of capacity 1, of which many nodes of one network can each have a copy. A search follows them from one of
     * these nodes, and from another only where that can be shorter; an arc takes memory only once it has carried flow.
     */
    public static final class Fan {
        private final int[] to;
        private final long[] cost;
        /** The least cost from each arc on; a search is fastest if costs ascend. */
        private final long[] least;
        /** The last search that followed it, and the nearest node from which it did, with its real distance. */
        private int search;

        private Outlet nearest;
        private long length;

        /**
         * The arcs whose reduced cost is at most 0 from the real distance {@code tightFrom}, by target and then by index:
         * the target is in the upper half of each number, the index in the lower.
         */
        private long[] tight = {};

        private int tightCount;
        private long tightFrom;
        /** The value of {@link FlowNetwork#changes} for which they were found. */
        private int tightAt = -1;

        /**
         * Creates arcs to these nodes.
         *
         * @throws IllegalArgumentException if a cost is negative
         */
        public Fan(int[] to, long[] cost) {
            this.to = to.clone();
            this.cost = cost.clone();
            this.least = cost.clone();
            for (int i = least.length - 2; i >= 0; i--) {
                least[i] = Math.min(least[i], least[i + 1]);
            }
            if (least.length > 0 && least[0] < 0) {
                throw new IllegalArgumentException("the cost of an arc must be at least 0");
            }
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
        first = new int[nodes];
        Arrays.fill(first, -1);
        potential = new long[nodes];
        distance = new long[nodes];
        Arrays.fill(distance, FAR);
        exits = new int[nodes];
        touched = new int[nodes];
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
        Arrays.fill(exits, -1);
        for (int arc = first[sink]; arc >= 0; arc = next[arc]) {
            exits[to[arc]] = arc ^ 1;
        }
        long sent = 0;
        while (reach(source, sink, 0) || reach(source, sink, FAR)) {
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

    /**
     * Finds the shortest path over the remaining capacity, by reduced costs, which potentials keep at 0 or above.
     *
     * @param longest the longest reduced length to look for
     */
    private boolean reach(int source, int sink, long longest) {
        while (touchedCount > 0) {
            distance[touched[--touchedCount]] = FAR;
        }
        reached.clear();
        searches++;
        lastDistance = longest;
        lastNode = Integer.MAX_VALUE;
        offer(source, 0, source, potential[source]);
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
        if (distance[sink] > 0) {
            changes++;
            for (int i = 0; i < touchedCount; i++) {
                potential[touched[i]] += Math.min(distance[touched[i]] - distance[sink], 0);
            }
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
        if (lastDistance == 0) {
            relaxTight(node, outlet, length);
            return;
        }
        int[] targets = fan.to;
        long[] costs = fan.cost;
        // No potential is above 0, so no arc leads nearer than its cost.
        for (int i = 0; i < targets.length && length + fan.least[i] <= lastDistance; i++) {
            // Most arcs fail this test, which saves the call.
            if (isProgress(targets[i], length + costs[i] - potential[targets[i]])) {
                offer(node, outlet, i, length);
            }
        }
    }

    private void relaxTight(int node, Outlet outlet, long length) {
        Fan fan = outlet.fan;
        if (fan.tightAt != changes || length < fan.tightFrom) {
            findTight(fan, length);
        }
        for (int i = 0; i < fan.tightCount && fan.tight[i] >>> Integer.SIZE <= lastNode; i++) {
            if (distance[(int) (fan.tight[i] >>> Integer.SIZE)] > 0) {
                offer(node, outlet, (int) fan.tight[i], length);
            }
        }
    }

    private void findTight(Fan fan, long length) {
        fan.tightAt = changes;
        fan.tightFrom = length;
        fan.tightCount = 0;
        for (int i = 0; i < fan.to.length && length + fan.least[i] <= 0; i++) {
            if (length + fan.cost[i] <= potential[fan.to[i]]) {
                if (fan.tightCount == fan.tight.length) {
                    fan.tight = Arrays.copyOf(fan.tight, 2 * fan.tightCount + 16);
                }
                fan.tight[fan.tightCount++] = (long) fan.to[i] << Integer.SIZE | i;
            }
        }
        Arrays.sort(fan.tight, 0, fan.tightCount);
    }

    private void offer(int node, Outlet outlet, int index, long length) {
        if (!outlet.added.get(index)) {
            offer(node, -1 - index, outlet.fan.to[index], length + outlet.fan.cost[index]);
        }
    }

    /** Takes an arc as the way to a node if the path over it, of this real length, is the shortest so far. */
    private void offer(int from, int arc, int node, long length) {
        long reduced = length - potential[node];
        if (!isProgress(node, reduced)) {
            return;
        }
        if (distance[node] == FAR) {
            touched[touchedCount++] = node;
        }
        distance[node] = reduced;
        via[node] = arc;
        previous[node] = from;
        reached.nearer(node);
        int exit = exits[node];
        if (exit >= 0 && capacity[exit] > 0) {
            // The sink is visited at the latest at this distance, and at equal distances right after this node.
            int sink = to[exit];
            long toSink = length + cost[exit] - potential[sink];
            if (isInTime(Math.max(node, sink), toSink)) {
                lastDistance = toSink;
                lastNode = Math.max(node, sink);
            }
        }
    }

    /** True if a distance is the shortest of a node so far, and the search may visit the node there. */
    private boolean isProgress(int node, long reduced) {
        return isInTime(node, reduced) && reduced < distance[node];
    }

    private boolean isInTime(int node, long reduced) {
        return reduced < lastDistance || (reduced == lastDistance && node <= lastNode);
    }
}
