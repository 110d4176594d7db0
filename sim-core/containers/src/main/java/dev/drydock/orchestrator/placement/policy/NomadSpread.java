package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;

/**
 * Nomad's spread: 10^free cpu + 10^free memory - 2, from 0 to 18, where free is the share that is free after placing.
 */
public final class NomadSpread extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public NomadSpread() {
        super(
                "nomad-spread",
                "the machine that stays emptiest, by Nomad's score",
                "HashiCorp Nomad, nomad/structs/funcs.go, ScoreFitSpread, 2020",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return OneByOne.inOrder(fleet -> new NomadFit(fleet, true));
    }
}
