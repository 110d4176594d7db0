package dev.drydock.orchestrator.kube.scheduling;

/**
 * How NodeResourcesFit scores the resources requested on a node, including the pod's (plugins/noderesources). Division
 * is of integers; processor and memory have a weight of 1 each.
 */
public enum FitStrategy {
    /** More free resources are better: the default (least_allocated.go). */
    LEAST_ALLOCATED {
        @Override
        public long of(long requested, long capacity) {
            return capacity == 0 || requested > capacity ? 0 : (capacity - requested) * Score.MOST / capacity;
        }
    },
    /** Fewer free resources are better (most_allocated.go). */
    MOST_ALLOCATED {
        @Override
        public long of(long requested, long capacity) {
            // Requests beyond the capacity count as all of it.
            return capacity == 0 ? 0 : Math.min(requested, capacity) * Score.MOST / capacity;
        }
    };

    /**
     * Returns the score of one resource.
     *
     * @param requested including the pod's request
     * @return 0 to 100
     */
    public abstract long of(long requested, long capacity);

    /** Returns the score of a node by processor and memory. A resource that the node lacks does not count. */
    public long of(long cpu, long capacityCpu, long memory, long capacityMemory) {
        int weights = (capacityCpu == 0 ? 0 : 1) + (capacityMemory == 0 ? 0 : 1);
        return weights == 0 ? 0 : (of(cpu, capacityCpu) + of(memory, capacityMemory)) / weights;
    }
}
