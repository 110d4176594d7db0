package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Spread: the machine with the fewest containers, whatever their size; the first of equals. This was Docker Swarm's
 * strategy before swarmkit, which counts replicas of the same service first.
 */
public final class SpreadPlacement extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public SpreadPlacement() {
        super(
                "spread",
                "the machine with the fewest containers",
                "Docker Swarm (classic), documentation, Strategies: spread, 2015",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return OneByOne.inOrder(fleet -> new Ranked(fleet, (of, machine) -> 0.0 - of.placed(machine)));
    }
}
