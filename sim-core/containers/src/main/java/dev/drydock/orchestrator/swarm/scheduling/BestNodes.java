package dev.drydock.orchestrator.swarm.scheduling;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;

/** Selects the few best of many nodes without sorting, ranking or filtering all of them. */
final class BestNodes {
    private BestNodes() {}

    /** A node that is among the best so far. */
    private record Candidate(Rank rank, int position, NodeInfo node) implements Comparable<Candidate> {
        @Override
        public int compareTo(Candidate that) {
            int byRank = rank.compareTo(that.rank);
            return byRank != 0 ? byRank : Integer.compare(position, that.position);
        }
    }

    /**
     * Returns up to {@code atMost} nodes that pass the filters, best first. If there are fewer, the filters have counted
     * every refusal.
     *
     * @param order indexes of the nodes; of two equal nodes the earlier is better
     * @param atMost at least 1
     */
    static List<NodeInfo> of(
            NodeInfo[] nodes, int[] order, int atMost, Function<NodeInfo, Rank> ranks, Pipeline filters) {
        PriorityQueue<Candidate> kept = new PriorityQueue<>(Collections.reverseOrder());
        int tooBusy = Integer.MAX_VALUE;
        for (int position = 0; position < order.length; position++) {
            NodeInfo node = nodes[order[position]];
            if (node.active() < tooBusy && filters.passes(node)) {
                Candidate candidate = new Candidate(ranks.apply(node), position, node);
                if (kept.size() == atMost && candidate.compareTo(kept.element()) < 0) {
                    kept.remove();
                }
                if (kept.size() < atMost) {
                    kept.add(candidate);
                    tooBusy = kept.size() == atMost ? kept.element().rank().unbeatenFrom() : tooBusy;
                }
            }
        }
        NodeInfo[] best = new NodeInfo[kept.size()];
        while (!kept.isEmpty()) {
            best[kept.size() - 1] = kept.remove().node();
        }
        return Arrays.asList(best);
    }
}
