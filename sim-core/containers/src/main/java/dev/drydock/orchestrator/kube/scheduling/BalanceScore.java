package dev.drydock.orchestrator.kube.scheduling;

/** What {@link BalancedAllocation} scores; it depends on the release of Kubernetes. */
public enum BalanceScore {
    /** The balance of the node with the pod: up to 1.35. */
    RESULT {
        @Override
        long of(long with, long without) {
            return with;
        }
    },
    /** How much the pod improves the balance of the node: since 1.36. A pod without effect scores 75. */
    IMPROVEMENT {
        @Override
        long of(long with, long without) {
            return HALF + (HALF + with - without) / 2;
        }
    };

    private static final long HALF = Score.MOST / 2;

    /**
     * Returns the score of a node.
     *
     * @param with balance with the pod, 50 to 100
     * @param without balance without it
     */
    abstract long of(long with, long without);
}
