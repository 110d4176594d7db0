package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Placement as a minimum-cost flow: all pending containers are placed together, so that the sum of the costs of their
 * places is minimal.
 *
 * <p>As in Firmament's model of processor and memory, containers of a class (the same group and requests) flow from one
 * node over arcs of capacity 1 to machines, one arc for each additional container of the class that would fit. Each arc
 * costs more than the previous one by what that container adds: how full the machine becomes, and how many of its group
 * are on it. A machine passes on at most as many as fit of the smallest. A flow cannot mix sizes: where two classes
 * meet on a machine the larger goes first, and what does not fit waits for the next flow, which sees what is free then;
 * flows are repeated until one places nothing. The sum is optimal within a flow whose containers are all of one class.
 * Quincy's costs of moving data and of preemption are left out, because containers lack the information.
 */
public final class MinCostFlow extends Described<FlowOptions> implements PlacementPolicyProvider<FlowOptions> {
    public MinCostFlow() {
        super(
                "min-cost-flow",
                "places all pending containers at once, at the lowest total cost",
                "Isard, Prabhakaran, Currey, Wieder, Talwar and Goldberg, Quincy: Fair Scheduling for Distributed Computing"
                        + " Clusters, SOSP 2009, section 4; Gog, Schwarzkopf, Gleave, Watson and Hand, Firmament: Fast, Centralized"
                        + " Cluster Scheduling at Scale, OSDI 2016, sections 3 and 7",
                new FlowOptions(1, 1, 0, 500));
    }

    @Override
    public PlacementPolicy create(FlowOptions options) {
        return new FlowPlacement(options);
    }
}
