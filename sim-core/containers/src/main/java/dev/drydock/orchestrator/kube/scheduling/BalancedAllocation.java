package dev.drydock.orchestrator.kube.scheduling;

/**
 * Prefers nodes on which similar shares of all resources would be requested
 * (plugins/noderesources/balanced_allocation.go). Pods without requests are not scored, because all of them would go to
 * the same node.
 */
public final class BalancedAllocation implements Score {
    private final BalanceScore scored;

    BalancedAllocation(BalanceScore scored) {
        this.scored = scored;
    }

    @Override
    public String name() {
        return "NodeResourcesBalancedAllocation";
    }

    @Override
    public boolean prepare(PodClass pod, NodeTable nodes, int[] feasible, int count) {
        return pod.requests().cpuMillis() > 0 || pod.requests().memoryBytes() > 0;
    }

    @Override
    public void scoreAll(PodClass pod, NodeTable nodes, int[] feasible, int count, long[] scores) {
        for (int i = 0; i < count; i++) {
            scores[i] = score(pod, nodes.node(feasible[i]));
        }
    }

    @Override
    public long score(PodClass pod, NodeInfo node) {
        // Uses actual requests: this plugin assumes no default for pods without.
        long with = balance(node, pod.requests().cpuMillis(), pod.requests().memoryBytes());
        return scored == BalanceScore.RESULT ? with : scored.of(with, balance(node, 0, 0));
    }

    private static long balance(NodeInfo node, long cpu, long memory) {
        return of(share(node.cpu + cpu, node.capacityCpu), share(node.memory + memory, node.capacityMemory));
    }

    /**
     * Returns the requested share of a resource, at most 1, or a negative number if the node has none of it, which then
     * does not count.
     */
    public static double share(long requested, long capacity) {
        return capacity == 0 ? -1 : Math.min(1, (double) requested / capacity);
    }

    /** Returns 100 minus the standard deviation of two shares, in percent. */
    public static long of(double one, double other) {
        return one < 0 || other < 0 ? MOST : (long) ((1 - Math.abs(one - other) / 2) * MOST);
    }
}
