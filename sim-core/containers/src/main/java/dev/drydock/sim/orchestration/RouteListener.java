package dev.drydock.sim.orchestration;

import dev.drydock.sim.container.Container;
import java.util.List;

/** Learns to which replicas requests to a workload are routed, as its routers see it: late, and sometimes wrong. */
public interface RouteListener {

    /** Requests are now routed to these: the first container of each replica, in a fixed order. */
    void routed(List<Container> replicas);
}
