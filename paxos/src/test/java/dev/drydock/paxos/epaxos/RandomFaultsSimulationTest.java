package dev.drydock.paxos.epaxos;

import static dev.drydock.paxos.Clusters.ALL_FAULTS;
import static dev.drydock.paxos.Clusters.randomFaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.paxos.Clusters;
import dev.drydock.testing.FixedSeeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * EPaxos under random faults of all kinds, with checkpoints every 200 commands, three and five replicas, 12 and 100
 * keys. Every invariant holds after every event, every history is linearizable, and operations succeed again after the
 * last fault.
 */
@Tag("simulation")
class RandomFaultsSimulationTest {

    @Test
    void theFirstSeeds() {
        assertThat(failures(1, FixedSeeds.ofCostlySearch(40))).isEmpty();
    }

    /** Set the seeds with {@code -Ddrydock.seeds=FIRST-LAST}. */
    @Test
    @Tag("long")
    void thousandsOfSeeds() {
        String[] range = System.getProperty("drydock.seeds", "1001-" + (1_000 + FixedSeeds.ofLongSearch(10_000)))
                .split("-", 2);
        assertThat(failures(Integer.parseInt(range[0]), Integer.parseInt(range[1])))
                .isEmpty();
    }

    private static List<String> failures(int first, int last) {
        return Clusters.failures(first, last, seed -> {
            int keys = seed / 2 % 2 == 0 ? 12 : 100;
            return randomFaults(
                    EPaxosClusters.group(EPaxosClusters.LOCAL.withThrifty(seed % 3 == 0), 3 + 2 * (seed % 2)),
                    keys,
                    ALL_FAULTS);
        });
    }
}
