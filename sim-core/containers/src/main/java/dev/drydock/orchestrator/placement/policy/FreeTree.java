package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.Resources;

/**
 * Finds the highest-ranked machine on which a container fits without looking at all machines.
 *
 * <p>A tree over the machines in which each node holds the largest free amount of each resource below it, and the
 * highest rank below it. The search descends into the better half first and prunes what cannot fit or cannot be better
 * (branch and bound): O(log n) where a node's values are close to those of its machines, as they are when machines fill
 * up evenly or in order, O(n) at worst.
 */
final class FreeTree {
    /** Number of values per node: cpu, memory, disk. */
    private static final int STRIDE = 3;

    private static final int NO_MACHINE = -1;

    /** Rank of a machine, independent of the container to place; larger is better. */
    interface Rank {
        double of(Fleet fleet, int machine);
    }

    private final Fleet fleet;
    private final Rank rank;
    private final int leaves;
    private final int depth;
    /** Closed machines, and leaves without a machine, hold -1 for every resource. */
    private final long[] most;

    private final double[] highest;

    private Resources wanted = Resources.NONE;
    private int best;
    private double bestRank;

    FreeTree(Fleet fleet, Rank rank) {
        this.fleet = fleet;
        this.rank = rank;
        depth = 32 - Integer.numberOfLeadingZeros(Math.max(1, fleet.size()) - 1);
        leaves = 1 << depth;
        most = new long[2 * STRIDE * leaves];
        highest = new double[2 * leaves];
        for (int machine = 0; machine < leaves; machine++) {
            read(machine);
        }
        for (int node = leaves - 1; node > 0; node--) {
            join(node);
        }
    }

    private void read(int machine) {
        int node = leaves + machine;
        boolean open = machine < fleet.size() && fleet.isOpen(machine);
        most[STRIDE * node] = open ? fleet.freeCpuMillis(machine) : -1;
        most[STRIDE * node + 1] = open ? fleet.freeMemoryBytes(machine) : -1;
        most[STRIDE * node + 2] = open ? fleet.freeDiskBytes(machine) : -1;
        highest[node] = open ? rank.of(fleet, machine) : Double.NEGATIVE_INFINITY;
    }

    private void join(int node) {
        int left = 2 * node;
        for (int i = 0; i < STRIDE; i++) {
            most[STRIDE * node + i] = Math.max(most[STRIDE * left + i], most[STRIDE * (left + 1) + i]);
        }
        highest[node] = Math.max(highest[left], highest[left + 1]);
    }

    /** Updates the tree after a change of a machine. */
    void changed(int machine) {
        read(machine);
        for (int node = (leaves + machine) / 2; node > 0; node /= 2) {
            join(node);
        }
    }

    /** Returns the highest-ranked machine on which it fits, the first of equals, or -1. */
    int best(Resources requests) {
        wanted = requests;
        best = NO_MACHINE;
        bestRank = Double.NEGATIVE_INFINITY;
        search(1);
        return best;
    }

    private void search(int node) {
        boolean hopeless = highest[node] < bestRank
                || (highest[node] == bestRank && best != NO_MACHINE && firstBelow(node) > best);
        if (hopeless || !mayFit(node)) {
            return;
        }
        if (node >= leaves) {
            if (fleet.fits(node - leaves, wanted)) {
                best = node - leaves;
                bestRank = highest[node];
            }
            return;
        }
        int better = highest[2 * node + 1] > highest[2 * node] ? 2 * node + 1 : 2 * node;
        search(better);
        search(better ^ 1);
    }

    /** Returns the first machine from this one to the last on which it fits, or -1. */
    int firstFrom(int machine, Resources requests) {
        wanted = requests;
        return machine < fleet.size() ? firstFrom(1, machine) : NO_MACHINE;
    }

    private int firstFrom(int node, int machine) {
        if (lastBelow(node) < machine || !mayFit(node)) {
            return NO_MACHINE;
        }
        if (node >= leaves) {
            return fleet.fits(node - leaves, wanted) ? node - leaves : NO_MACHINE;
        }
        int left = firstFrom(2 * node, machine);
        return left != NO_MACHINE ? left : firstFrom(2 * node + 1, machine);
    }

    /** Returns the first machine from this one on, in a circle, on which it fits, or -1. */
    int firstAround(int machine, Resources requests) {
        int found = firstFrom(machine, requests);
        return found != NO_MACHINE ? found : firstFrom(0, requests);
    }

    private boolean mayFit(int node) {
        int at = STRIDE * node;
        return wanted.cpuMillis() <= most[at]
                && wanted.memoryBytes() <= most[at + 1]
                && wanted.diskBytes() <= most[at + 2];
    }

    private int levels(int node) {
        return depth - (31 - Integer.numberOfLeadingZeros(node));
    }

    private int firstBelow(int node) {
        return (node << levels(node)) - leaves;
    }

    private int lastBelow(int node) {
        return ((node + 1) << levels(node)) - 1 - leaves;
    }
}
