package dev.drydock.scenario.limit;

import dev.drydock.record.Disruption;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.sim.cluster.ShardsSpec;
import java.util.Optional;

/** When the model of shards could change an answer about them. */
final class ShardConditions {
    /** Below this many operations a second for each shard, heartbeats are most of its messages. */
    private static final double NEARLY_IDLE = 5;

    /** From this utilisation on, the work of a machine shows in its latencies. */
    private static final double BUSY = 0.5;

    private static final long LONG_OUTAGE_NANOS = 300_000_000_000L;

    private ShardConditions() {}

    static boolean paysForHeartbeats(Situation at) {
        return shards(at)
                        .filter(all -> all.count() > all.machines().size()
                                && at.mean(Measures.THROUGHPUT) < NEARLY_IDLE * all.count())
                        .isPresent()
                && at.mean(Quantity.LEADERS.max()) > 0
                && (at.asks(Measures.MESSAGES, Measures.BYTES_SENT, Quantity.BUSY.max())
                        || at.mean(Quantity.BUSY.min()) > BUSY);
    }

    static boolean hasHotShard(Situation at) {
        double hottest = at.mean(ShardMeasures.HOTTEST);
        return shards(at)
                        .filter(all -> hottest * all.count() > 2
                                && hottest * all.machines().size() > 1)
                        .isPresent()
                && (at.asks(ShardMeasures.HOTTEST, Quantity.LOAD.max(), Quantity.LOAD.imbalance())
                        || at.mean(NodeResource.CPU.measure(NodeResource.MAX)) > BUSY);
    }

    static boolean lacksMachineForLong(Situation at) {
        return shards(at)
                        .filter(all -> all.machines().size()
                                > at.trial().cluster().orElseThrow().group().count())
                        .isPresent()
                && at.results().trials().stream()
                        .flatMap(trial -> trial.faults().stream())
                        .anyMatch(band -> band.disruption().target() == Disruption.Target.MACHINES
                                && band.untilNanos() - band.fromNanos() >= LONG_OUTAGE_NANOS);
    }

    private static Optional<ShardsSpec> shards(Situation at) {
        return at.trial().cluster().flatMap(cluster -> cluster.group().shards());
    }
}
