package dev.drydock.check.explore;

import java.util.Arrays;

/** Computes fingerprints of states. The order of messages makes no difference, and neither does renaming the nodes. */
final class Prints {
    private static final long NODE = 1L << 40;
    private static final long MESSAGE = 2L << 40;
    private static final long MEMORY = 3L << 40;

    /** The fingerprint of the nodes alone, in the state that {@link #of} was last given. */
    long ofNodes;

    private final Nodes<?, ?> nodes;
    private final Laws<?> laws;
    private final int size;
    private final long[] sums;

    Prints(Nodes<?, ?> nodes, Laws<?> laws, int size) {
        this.nodes = nodes;
        this.laws = laws;
        this.size = size;
        sums = new long[nodes.symmetry.size()];
    }

    long of(int[] state, int length) {
        long counts = Seen.mix(Seen.mix(((long) state[1] << 32) ^ (state[2] & 0xffffffffL)));
        if (sums.length == 1) {
            long sum = 0;
            for (int place = Moves.NODES; place < Moves.NODES + size; place++) {
                sum += Seen.mix(NODE | state[place]);
            }
            ofNodes = sum;
            return sum + rest(state, length, 0) + counts;
        }
        Arrays.fill(sums, 0);
        for (int place = Moves.NODES; place < Moves.NODES + size; place++) {
            int[] images = nodes.node(state[place]).images;
            for (int renaming = 0; renaming < sums.length; renaming++) {
                sums[renaming] += Seen.mix(NODE | images[renaming]);
            }
        }
        long least = Long.MAX_VALUE;
        for (long sum : sums) {
            least = Math.min(least, sum);
        }
        long rest = Long.MAX_VALUE;
        for (int renaming = 0; renaming < sums.length; renaming++) {
            if (sums[renaming] == least) {
                rest = Math.min(rest, rest(state, length, renaming));
            }
        }
        // A minimum is not spread evenly.
        ofNodes = Seen.mix(least);
        return ofNodes + rest + counts;
    }

    private long rest(int[] state, int length, int renaming) {
        long sum = Seen.mix(MEMORY | laws.image(state[Moves.MEMORY], renaming));
        for (int place = Moves.NODES + size; place < length; place++) {
            sum += Seen.mix(MESSAGE | (renaming == 0 ? state[place] : nodes.stimulus(state[place]).images[renaming]));
        }
        return sum;
    }
}
