package dev.drydock.paxos.multi;

import static dev.drydock.paxos.Clusters.ALL_FAULTS;
import static dev.drydock.paxos.Clusters.randomFaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.paxos.Clusters;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.testing.FixedSeeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Multi-Paxos under random faults of all kinds. Every invariant holds after every event, every history is linearizable,
 * and operations succeed again after the last fault. Snapshots are frequent. Reads are by quorum, through the log, or
 * by lease; with leases, clocks drift within the bound, but do not jump.
 */
@Tag("simulation")
class RandomFaultsSimulationTest {
    private static final List<RandomFault> WITHOUT_JUMPS =
            ALL_FAULTS.stream().filter(kind -> kind != RandomFault.CLOCK).toList();

    @Test
    void theFirstSeeds() {
        assertThat(failures(1, FixedSeeds.ofCostlySearch(30))).isEmpty();
    }

    @Test
    @Tag("long")
    void tenThousandSeeds() {
        assertThat(failures(1_001, 1_000 + FixedSeeds.ofLongSearch(10_000))).isEmpty();
    }

    private static List<String> failures(int first, int last) {
        return Clusters.failures(first, last, seed -> spec(3 + 2 * (seed % 2), mode(seed), seed % 5));
    }

    private static ReadMode mode(int seed) {
        return switch (seed / 2 % 3) {
            case 0 -> ReadMode.LOG;
            case 1 -> ReadMode.QUORUM;
            default -> ReadMode.LEASE;
        };
    }

    /** @param variation 0 for thrifty, 2 for delayed batches, 1 for both; otherwise neither */
    private static ClusterSpec spec(int nodes, ReadMode reads, int variation) {
        MultiPaxosOptions options = MultiPaxosOptions.DEFAULTS
                .withReads(reads)
                .withThrifty(variation <= 1)
                .withBatchDelay(Duration.ofMillis(variation == 1 || variation == 2 ? 5 : 0))
                .withWindow(32)
                .withSnapshotEvery(50)
                .withMaxValuesPerMessage(16)
                .withMaxBytesPerMessage(2_048)
                .withMaxInflightAccepts(8);
        return randomFaults(
                MultiPaxosClusters.group(options, nodes), 20, reads == ReadMode.LEASE ? WITHOUT_JUMPS : ALL_FAULTS);
    }
}
