package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Worst fit: of the machines on which a container fits, the one with the most free space; the first of equals. Keeps
 * machines evenly loaded, but leaves no large free space on any machine.
 */
public final class WorstFit extends Described<FitOptions> implements PlacementPolicyProvider<FitOptions> {
    public WorstFit() {
        super(
                "worst-fit",
                "the machine with the most free space",
                "Johnson, Fast Algorithms for Bin Packing, Journal of Computer and System Sciences 8(3), 1974, section 2 (worst fit)",
                new FitOptions(SizeMeasure.SUM, false));
    }

    @Override
    public PlacementPolicy create(FitOptions options) {
        return OneByOne.byFreeSpace(options, 1);
    }
}
