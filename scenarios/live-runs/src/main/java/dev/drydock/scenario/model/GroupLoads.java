package dev.drydock.scenario.model;

import dev.drydock.live.calibration.CostKey;
import dev.drydock.live.calibration.Costs;
import dev.drydock.live.calibration.Load;
import dev.drydock.live.calibration.Performance;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Simulates the variants of a live run with other costs, so that these can be fitted. */
public final class GroupLoads {

    /** Operations in the measured time of one simulation. A fit needs about a hundred simulations of each load. */
    private static final int OPERATIONS = 2_000;

    /** It also lasts at least this many median latencies. */
    private static final int LATENCIES = 20;

    private static final long SEED = 1;

    private final ClusterSpec cluster;

    /** As the scenario has them, without the costs of a preset, which a model turns off. */
    private final Nodes nodes;

    private GroupLoads(ClusterSpec cluster, Nodes nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
    }

    /**
     * Returns the variants to which the costs of a group can be fitted.
     *
     * @param leftOut receives a sentence for each other variant that has a group with clients
     */
    public static List<Load> of(List<Variant> variants, Protocols protocols, Consumer<String> leftOut) {
        List<Load> loads = new ArrayList<>();
        String protocol = null;
        for (int i = 0; i < variants.size(); i++) {
            Variant variant = variants.get(i);
            TrialSpec trial = variant.scenario().trial(protocols);
            if (trial.cluster().flatMap(ClusterSpec::workload).isEmpty()) {
                continue;
            }
            ClusterSpec cluster = trial.cluster().orElseThrow();
            protocol = protocol == null ? cluster.group().protocol().provider().name() : protocol;
            String label = variant.settings().isEmpty()
                    ? "this run"
                    : "'" + variant.settings().getOrDefault("point", variant.label()) + "'";
            Optional<String> problem = problem(trial, protocol);
            if (problem.isPresent()) {
                leftOut.accept("No costs are fitted to " + label + ": " + problem.get() + ".");
            } else {
                GroupLoads group =
                        new GroupLoads(cluster, variant.scenario().nodes().orElseThrow());
                loads.add(new Load(i, label, cluster.workload().orElseThrow().valueBytes(), group::simulate));
            }
        }
        return loads;
    }

    private static Optional<String> problem(TrialSpec trial, String protocol) {
        ClusterSpec cluster = trial.cluster().orElseThrow();
        if (trial.parts().size() > 1) {
            return Optional.of("the group must run without services and containers");
        } else if (cluster.group().shards().isPresent()) {
            return Optional.of("it must be one group, without shards");
        } else if (!cluster.group().protocol().provider().name().equals(protocol)) {
            return Optional.of("a model has the costs of one protocol, here " + protocol);
        } else if (cluster.workload()
                .filter(load -> load.requests().isEmpty() && isSteady(load.arrivals()))
                .isEmpty()) {
            return Optional.of("its arrivals must be poisson, constant or closed");
        }
        return Optional.empty();
    }

    private static boolean isSteady(ArrivalSpec arrivals) {
        return arrivals instanceof ArrivalSpec.Poisson
                || arrivals instanceof ArrivalSpec.Constant
                || arrivals instanceof ArrivalSpec.Closed;
    }

    private Performance simulate(Costs costs, Performance live) {
        long measured = (long) Math.max(OPERATIONS * 1e9 / live.throughput(), LATENCIES * live.medianNanos());
        long warmup = measured / 4;
        ClusterSpec spec = new ClusterSpec(
                cluster.group(),
                network(costs),
                disk(costs),
                cpu(costs),
                cluster.clock(),
                cluster.workload(),
                List.of(),
                new MeasureSpec(warmup + measured, warmup, warmup, false, true));
        Map<String, Double> measures = Trials.run(new TrialSpec(Optional.of(spec), Optional.empty()), SEED, 1)
                .record()
                .measures();
        double throughput = measures.getOrDefault(Measures.THROUGHPUT, 0.0);
        if (throughput == 0) {
            return new Performance(0, 0, 0, 0, 0);
        }
        DoubleSummaryStatistics busy = cluster.group().nodes().stream()
                .mapToDouble(node ->
                        measures.getOrDefault(NodeResource.CPU.measure(node.toString()), 0.0) * 1e9 / throughput)
                .summaryStatistics();
        return new Performance(
                throughput,
                measures.getOrDefault("all.p50", 0.0),
                busy.getMax(),
                (busy.getSum() - busy.getMax()) / Math.max(1, busy.getCount() - 1),
                measures.getOrDefault(Measures.SYNCS_PER_OPERATION, 0.0) / busy.getCount());
    }

    private NetworkSpec network(Costs costs) {
        NetworkSpec own = cluster.network();
        long delay = Math.round(costs.nanos().get(CostKey.DELAY));
        return new NetworkSpec(
                own.topology(),
                own.links(),
                own.jitter().map(jitter -> jitter.plus(delay)).or(() -> time(costs, CostKey.DELAY)),
                own.bitsPerSecond(),
                own.loss(),
                own.duplicate(),
                own.reorder(),
                own.ordered(),
                own.connections());
    }

    private DiskSpec disk(Costs costs) {
        DiskSpec own = nodes.disk();
        return new DiskSpec(
                own.write(),
                costs.syncSpread() > 0
                        ? Optional.of(Distribution.lognormal(costs.syncMedian(), costs.syncP99()))
                        : time(costs, CostKey.SYNC).or(own::sync),
                costs.nanos().containsKey(CostKey.DISK_KIB)
                        ? OptionalLong.of(costs.diskBytesPerSecond())
                        : own.bytesPerSecond(),
                own.capacityBytes(),
                own.blocking(),
                own.groupCommit());
    }

    private CpuSpec cpu(Costs costs) {
        CpuSpec own = nodes.cpu();
        return new CpuSpec(
                time(costs, CostKey.MESSAGE),
                time(costs, CostKey.REQUEST),
                own.start(),
                own.perApply(),
                own.perSnapshot(),
                own.perRestore(),
                own.snapshotBytesPerSecond(),
                time(costs, CostKey.MESSAGE),
                time(costs, CostKey.ENTRY),
                time(costs, CostKey.KIB).or(own::perKiB),
                time(costs, CostKey.BATCH),
                OptionalLong.of(Math.max(1, Math.round(1000 * costs.sharedCores()))));
    }

    private static Optional<Distribution> time(Costs costs, CostKey key) {
        return Optional.ofNullable(costs.nanos().get(key)).map(nanos -> Distribution.constant(Math.round(nanos)));
    }
}
