package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Nomad's bin packing: 20 - (10^free cpu + 10^free memory), from 0 to 18, where free is the share that is free after
 * placing.
 */
public final class NomadBinpack extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public NomadBinpack() {
        super(
                "nomad-binpack",
                "the machine that becomes fullest, by Nomad's score",
                "HashiCorp Nomad, nomad/structs/funcs.go, ScoreFitBinPack, 2015, which names as its model"
                        + " BestFit v3 of a talk on scheduling in data centres, Columbia University, IEOR 4405, 2013",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return OneByOne.inOrder(fleet -> new NomadFit(fleet, false));
    }
}
