package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.TimeRange;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.ClientSpec;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.OperationMix;
import dev.drydock.sim.workload.WorkloadSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Simulated clusters that run EPaxos, for tests. */
final class EPaxosClusters {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    /** For round trips of a few milliseconds, with checkpoints often enough to matter in a short run. */
    static final EPaxosOptions LOCAL = EPaxosOptions.DEFAULTS
            .withResend(Duration.ofMillis(50))
            .withRecoveryTimeout(TimeRange.millis(150, 300))
            .with()
            .checkpointEvery(200)
            .maxRetained(100)
            .build();

    private EPaxosClusters() {}

    static GroupSpec group(EPaxosOptions options, int nodes) {
        return GroupSpec.of(new ProtocolSpec<>(new EPaxosProvider(), options), nodes);
    }

    /**
     * Returns a cluster with a client beside each node, a constant 10 ms between nodes, and a separate key for each
     * client.
     */
    static ClusterSpec steady(int nodes) {
        WorkloadSpec workload = new WorkloadSpec(
                new ClientSpec(List.of(), Optional.of(Distribution.constant(0))),
                new ArrivalSpec.Closed(nodes, Optional.of(Distribution.constant(10 * MILLI))),
                new OperationMix(0, 1, 0),
                new KeySpec.Conflicts(0),
                8,
                10 * SECOND,
                20 * SECOND);
        return ClusterSpec.of(
                        group(EPaxosOptions.DEFAULTS, nodes),
                        NetworkSpec.of(new Topology.Anywhere(Distribution.constant(10 * MILLI))),
                        MeasureSpec.lasting(5 * SECOND))
                .with(workload);
    }
}
