package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Randomness;

/**
 * Finds the numbers with the lowest load, and their total weight: a binary tree of matches whose leaves are the
 * numbers. Changing a load takes logarithmic time, and so does drawing one of those with the lowest load.
 *
 * <p>The processor cannot predict who wins a match. So loads and weights are kept as bits, which masks select without a
 * branch.
 */
final class Tournament {
    private static final long ABSENT = ordered(Double.doubleToLongBits(Double.POSITIVE_INFINITY));
    private static final int ROOT = 2;

    /**
     * Two words for each node: the lowest load below it, and the total weight of the leaves that have that load. The
     * children of the node at index i are at 2i and 2i + 2, and the second half holds the leaves.
     */
    private long[] nodes = {ABSENT, 0, ABSENT, 0};

    /** Maps the bits of doubles to numbers in the same order, and back. */
    private static long ordered(long bits) {
        return bits ^ (bits >> 63 >>> 1);
    }

    /** Returns the bits of a weight if its load is the lowest, and those of 0 otherwise. */
    private static long ifLowest(long weight, long load, long lowest) {
        long difference = load ^ lowest;
        return weight & ~((difference | -difference) >> 63);
    }

    /** Removes all numbers, and makes room for those below a limit. */
    void begin(int limit) {
        int length = 4 * Integer.highestOneBit(Math.max(1, 2 * limit - 1));
        if (nodes.length != length) {
            nodes = new long[length];
        }
        for (int node = 0; node < length; node += 2) {
            nodes[node] = ABSENT;
            nodes[node + 1] = 0;
        }
    }

    /** Sets the load of a number, and its weight, which must be above 0. */
    void set(int number, double load, double weight) {
        // Adding 0 turns -0.0 into 0.0.
        update(number, ordered(Double.doubleToRawLongBits(load + 0.0)), Double.doubleToRawLongBits(weight));
    }

    /** Removes a number until its load is set again. */
    void remove(int number) {
        update(number, ABSENT, 0);
    }

    private void update(int number, long load, long weight) {
        long[] tree = nodes;
        long least = load;
        long tied = weight;
        int node = tree.length / 2 + 2 * number;
        while (((tree[node] ^ least) | (tree[node + 1] ^ tied)) != 0) {
            tree[node] = least;
            tree[node + 1] = tied;
            if (node == ROOT) {
                return;
            }
            long other = tree[node ^ 2];
            long lower = Math.min(least, other);
            tied = Double.doubleToRawLongBits(Double.longBitsToDouble(ifLowest(tied, least, lower))
                    + Double.longBitsToDouble(ifLowest(tree[(node ^ 2) + 1], other, lower)));
            least = lower;
            node = node >> 2 << 1;
        }
    }

    /** Returns the lowest load; infinity if there is no number. */
    double least() {
        return Double.longBitsToDouble(ordered(nodes[ROOT]));
    }

    /** Returns the total weight of the numbers with the lowest load. */
    double tied() {
        return Double.longBitsToDouble(nodes[ROOT + 1]);
    }

    /** Draws one of those with the lowest load, in proportion to their weights; there must be at least one. */
    int choose(Randomness random) {
        return at(random.nextDouble() * tied());
    }

    /** Returns the number at a position from 0 to {@link #tied}, if the weights of the lowest lie end to end in order. */
    int at(double position) {
        long[] tree = nodes;
        long lowest = tree[ROOT];
        double place = position;
        int node = ROOT;
        while (node < tree.length / 2) {
            node *= 2;
            long left = ifLowest(tree[node + 1], tree[node], lowest);
            long right = ifLowest(tree[node + 3], tree[node + 2], lowest);
            // All ones if the place is not below left, and right is not 0: rounding may put it past the last of them.
            long goesRight = ((left - 1 - Double.doubleToRawLongBits(place)) & -right) >> 63;
            place -= Double.longBitsToDouble(left & goesRight);
            node += 2 & (int) goesRight;
        }
        return (node - tree.length / 2) / 2;
    }
}
