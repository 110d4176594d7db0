package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/** Round robin: the machine after the last chosen one, or the first after it on which the container fits. */
public final class RoundRobinPlacement extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public RoundRobinPlacement() {
        super(
                "round-robin",
                "one machine after the other",
                "Liu and Towsley, Optimality of the Round-Robin Routing Policy, Journal of Applied Probability 31, 1994, section 2;"
                        + " on hosts: CloudSim Plus, VmAllocationPolicyRoundRobin",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return OneByOne.inOrder(fleet -> new CircularSearch(fleet, 1));
    }
}
