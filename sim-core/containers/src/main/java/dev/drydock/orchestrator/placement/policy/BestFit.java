package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/** Best fit: of the machines on which a container fits, the one with the least free space; the first of equals. */
public final class BestFit extends Described<FitOptions> implements PlacementPolicyProvider<FitOptions> {
    public BestFit() {
        super(
                "best-fit",
                "the machine with the least free space on which the container fits",
                "Johnson, Demers, Ullman, Garey and Graham, Worst-Case Performance Bounds for Simple One-Dimensional Packing Algorithms,"
                        + " SIAM Journal on Computing 3(4), 1974, section 1 (best fit); for several resources by the sum of shares:"
                        + " Panigrahy, Talwar, Uyeda and Wieder, Heuristics for Vector Bin Packing, 2011, section 2",
                new FitOptions(SizeMeasure.SUM, false));
    }

    @Override
    public PlacementPolicy create(FitOptions options) {
        return OneByOne.byFreeSpace(options, -1);
    }
}
