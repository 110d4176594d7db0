package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Norm-based greedy: fills one machine after the other, each time with the container for which the sum over resources
 * of weight x (free - request) squared is smallest; a resource's weight is the average request for it of the pending
 * containers.
 */
public final class L2Norm extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public L2Norm() {
        super(
                "l2-norm",
                "fills machines in order with the containers that leave the least free space (weighted squares)",
                "Panigrahy, Talwar, Uyeda and Wieder, Heuristics for Vector Bin Packing, Microsoft Research, 2011, section 3 (norm-based"
                        + " greedy, L2)",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return new MachineByMachine((requests, free, weights) -> {
            Shares left = free.minus(requests);
            return -left.times(weights).dot(left);
        });
    }
}
