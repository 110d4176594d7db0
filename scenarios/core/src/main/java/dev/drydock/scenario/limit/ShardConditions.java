package dev.drydock.scenario.limit;

import dev.drydock.record.Disruption;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ShardsSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.KeySpec;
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
        // Shards that answer little may be overloaded, so unanswered operations count too.
        double operations = at.mean(Measures.OPERATIONS_OK)
                + at.mean(Measures.OPERATIONS_FAILED)
                + at.mean(Measures.OPERATIONS_UNKNOWN);
        return shards(at)
                        .filter(all -> all.count() > all.machines().size()
                                && operations < NEARLY_IDLE * all.count() * measuredNanos(at) / 1e9)
                        .isPresent()
                && at.mean(Quantity.LEADERS.max()) > 0
                && (at.asks(Measures.MESSAGES, Measures.BYTES_SENT)
                        || ((at.asks(Quantity.BUSY.max()) || at.mean(Quantity.BUSY.min()) > BUSY)
                                && busyWithMessages(at) > Situation.NOTICEABLE * at.mean(Quantity.BUSY.min())));
    }

    /** Estimates the share of the machines' CPU time, or of a network interface, that messages between nodes take. */
    private static double busyWithMessages(Situation at) {
        CpuSpec cpu = at.trial().cluster().orElseThrow().cpu();
        double nanos = at.mean(Measures.MESSAGES) * (mean(cpu.perMessage()) + mean(cpu.perSend()))
                + 2 * at.mean(Measures.BYTES_SENT) / 1024 * mean(cpu.perKiB());
        double cores = shards(at).orElseThrow().machines().stream()
                .mapToDouble(machine -> (double) machine.millicores() / 1e3 * machine.speed())
                .sum();
        double sending = at.mean(NodeResource.CARD.measure(NodeResource.MAX)) * at.mean(Quantity.LEADERS.max());
        return Math.max(nanos / (cores * measuredNanos(at)), sending);
    }

    private static double mean(Optional<Distribution> cost) {
        return cost.map(Distribution::mean).orElse(0.0);
    }

    private static double measuredNanos(Situation at) {
        MeasureSpec measure = at.trial().cluster().orElseThrow().measure();
        return (double) (measure.durationNanos() - measure.warmupNanos());
    }

    /** No store can split a key, so splitting helps only with the rest of its shard. */
    private static boolean isOneKey(Situation at, double share) {
        return at.trial()
                .cluster()
                .flatMap(ClusterSpec::workload)
                .map(workload -> switch (workload.keys()) {
                    case KeySpec.Conflicts keys -> keys.share();
                    case KeySpec.Uniform keys -> 1.0 / keys.count();
                    case KeySpec.Zipf keys -> 1 - Math.min(1, 1 / keys.exponent()); // A lower bound.
                })
                .filter(top -> top > (1 - Situation.NOTICEABLE) * share)
                .isPresent();
    }

    static boolean hasHotShard(Situation at) {
        double hottest = at.mean(ShardMeasures.HOTTEST);
        return shards(at)
                        .filter(all -> hottest * all.count() > 2
                                && hottest * all.machines().size() > 1)
                        .isPresent()
                && (at.asks(ShardMeasures.HOTTEST, Quantity.LOAD.max(), Quantity.LOAD.imbalance())
                        || (at.mean(NodeResource.CPU.measure(NodeResource.MAX)) > BUSY && !isOneKey(at, hottest)));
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
