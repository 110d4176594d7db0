package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * First fit: the first machine in order on which a container fits. Needs at most 1.7 times the optimal number of
 * machines, and 11/9 of it when the largest are placed first, for one resource (Johnson 1973).
 */
public final class FirstFit extends Described<OrderOptions> implements PlacementPolicyProvider<OrderOptions> {
    public FirstFit() {
        super(
                "first-fit",
                "the first machine on which the container fits",
                "Johnson, Near-Optimal Bin Packing Algorithms, PhD thesis, MIT, 1973, chapter 2 (first fit, first fit decreasing)",
                new OrderOptions(false));
    }

    @Override
    public PlacementPolicy create(OrderOptions options) {
        return OneByOne.decreasing(
                options.decreasing(), SizeMeasure.SUM, fleet -> new Ranked(fleet, (any, machine) -> -machine));
    }
}
