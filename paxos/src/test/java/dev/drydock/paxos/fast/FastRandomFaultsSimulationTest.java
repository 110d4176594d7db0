package dev.drydock.paxos.fast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.paxos.Clusters;
import dev.drydock.testing.FixedSeeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fast Paxos under random faults of all kinds: every invariant holds after every event, every history is linearizable,
 * and operations succeed again after the last fault.
 */
@Tag("simulation")
class FastRandomFaultsSimulationTest {

    @Test
    void theFirstSeeds() {
        assertThat(Clusters.failures(new FastProvider(), 1, FixedSeeds.ofCostlySearch(40)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void tenThousandSeeds() {
        assertThat(Clusters.failures(new FastProvider(), 1_001, 1_000 + FixedSeeds.ofLongSearch(10_000)))
                .isEmpty();
    }
}
