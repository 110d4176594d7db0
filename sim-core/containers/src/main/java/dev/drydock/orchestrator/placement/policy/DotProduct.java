package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Bin packing by dot product: fills one machine after the other, each time with the container for which the sum over
 * resources of weight x request x free is largest; a resource's weight is the average request for it of the pending
 * containers.
 */
public final class DotProduct extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public DotProduct() {
        super(
                "dot-product",
                "fills machines in order with the containers whose requests best match the free resources",
                "Panigrahy, Talwar, Uyeda and Wieder, Heuristics for Vector Bin Packing, Microsoft Research, 2011, section 3 (dot product)",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return new MachineByMachine(
                (requests, free, weights) -> requests.times(weights).dot(free));
    }
}
