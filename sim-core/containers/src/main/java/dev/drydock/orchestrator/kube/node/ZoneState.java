package dev.drydock.orchestrator.kube.node;

import dev.drydock.orchestrator.kube.api.KubeNode;
import java.util.List;

/**
 * How much of a zone is lost; the node lifecycle controller slows evictions down accordingly (kubernetes/kubernetes,
 * pkg/controller/nodelifecycle/node_lifecycle_controller.go, ComputeZoneState).
 */
public enum ZoneState {
    NORMAL,
    /** More than two nodes, and at least 55 % of them, are not ready. */
    PARTIAL,
    /** No node is ready. */
    FULL;

    private static final double UNHEALTHY = 0.55;
    private static final int LARGE = 50;
    private static final double SECONDARY_RATE = 0.01;

    /** Returns the state of a zone. */
    public static ZoneState of(List<KubeNode> nodes, String zone) {
        int ready = 0;
        int notReady = 0;
        for (KubeNode node : nodes) {
            if (node.spec().zone().equals(zone)) {
                if (node.isReady()) {
                    ready++;
                } else {
                    notReady++;
                }
            }
        }
        return of(ready, notReady);
    }

    /** Returns the state of a zone with these numbers of nodes. */
    public static ZoneState of(int ready, int notReady) {
        if (ready == 0 && notReady > 0) {
            return FULL;
        }
        boolean partial = notReady > 2 && (double) notReady / (notReady + ready) >= UNHEALTHY;
        return partial ? PARTIAL : NORMAL;
    }

    /**
     * Returns the number of nodes per second whose pods are evicted.
     *
     * @param usual --node-eviction-rate
     * @param size number of nodes; in partial disruption, small zones evict nothing and large ones slowly
     */
    public double rate(double usual, int size) {
        return this == PARTIAL ? (size > LARGE ? SECONDARY_RATE : 0) : usual;
    }
}
