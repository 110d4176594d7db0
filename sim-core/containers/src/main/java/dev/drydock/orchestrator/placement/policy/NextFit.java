package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Next fit: stays at the last chosen machine while containers fit there, then takes the first after it that fits, in a
 * circle. Needs at most twice the optimal number of machines for one resource (Johnson 1974).
 */
public final class NextFit extends Described<OrderOptions> implements PlacementPolicyProvider<OrderOptions> {
    public NextFit() {
        super(
                "next-fit",
                "the last chosen machine while containers fit, then the next one",
                "Johnson, Fast Algorithms for Bin Packing, Journal of Computer and System Sciences 8(3), 1974, section 2 (next fit);"
                        + " going round: Knuth, The Art of Computer Programming 1, 3rd edition, 1997, section 2.5, exercise 6",
                new OrderOptions(false));
    }

    @Override
    public PlacementPolicy create(OrderOptions options) {
        return OneByOne.decreasing(options.decreasing(), SizeMeasure.SUM, fleet -> new CircularSearch(fleet, 0));
    }
}
