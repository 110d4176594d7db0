package dev.drydock.scenario.limit;

import dev.drydock.raft.RaftOptions;
import dev.drydock.record.Measures;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Traits;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Preset;
import dev.drydock.scenario.PresetCosts;
import dev.drydock.scenario.RegistryGroup;
import dev.drydock.scenario.example.AbdProvider;
import dev.drydock.scenario.example.ChainReplicationProvider;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;
import java.util.function.Predicate;

/** When the model of a consensus group could change an answer about it. */
final class GroupConditions {
    /** About the time of a write in a real store under load. */
    private static final double WRITE_NANOS = 8e6;

    /** By how much the slowest of ZooKeeper's elections on an idle machine exceeded the simulated ones. */
    private static final double SLOWER_NANOS = 4e8;

    /** After a longer election, the sleep that a whole connect string saves no longer decides when clients return. */
    private static final double QUICK_ELECTION_NANOS = 1e9;

    private GroupConditions() {}

    static boolean measuresChain(Situation at) {
        return measures(at, ChainReplicationProvider.class);
    }

    static boolean measuresAbd(Situation at) {
        return measures(at, AbdProvider.class);
    }

    /** Returns true if the group runs this example, and is compared or asked for its speed or cost. */
    private static boolean measures(Situation at, Class<?> example) {
        return at.trial()
                        .cluster()
                        .filter(cluster ->
                                example.isInstance(cluster.group().protocol().provider()))
                        .isPresent()
                && (!at.results().settings().isEmpty()
                        || at.asked().stream().anyMatch(each -> each.measure().is(Traits.Kind.LATENCY))
                        || at.asks(
                                Measures.THROUGHPUT,
                                Measures.MESSAGES,
                                Measures.BYTES_SENT,
                                Measures.OUTAGE,
                                Measures.RECOVERY));
    }

    static boolean writesAtOnce(Situation at) {
        return at.scenario()
                        .nodes()
                        .filter(nodes -> nodes.like().isPresent()
                                && nodes.disk().instant()
                                && nodes.cpu().hasCosts())
                        .isPresent()
                && at.movesLatency(WRITE_NANOS);
    }

    static boolean computesAtOnce(Situation at) {
        return at.scenario()
                        .nodes()
                        .filter(nodes -> nodes.like().isPresent()
                                && !nodes.disk().instant()
                                && !nodes.cpu().hasCosts())
                        .isPresent()
                && (at.movesLatency(WRITE_NANOS) || at.asks(Measures.THROUGHPUT));
    }

    static boolean dependsOnPresetCosts(Situation at) {
        return PresetCosts.applyTo(at.scenario())
                && (at.movesLatency(Double.POSITIVE_INFINITY) || at.asks(Measures.THROUGHPUT));
    }

    static boolean overloadsPreset(Situation at) {
        return PresetCosts.applyTo(at.scenario()) && isOverloaded(at);
    }

    static boolean isOverloaded(Situation at) {
        return at.mean(Measures.OVERLOADED) > 0 || at.mean(Measures.OVERLOADED_OPERATIONS) > 0;
    }

    static boolean disconnectsClients(Situation at) {
        return at.isLike(Preset.ZOOKEEPER)
                && isLikeZooKeeper(at, RaftOptions::stopWithoutQuorum)
                && at.lostLeader()
                && at.mean(Measures.LEADERLESS_LONGEST) < QUICK_ELECTION_NANOS
                && hadCrash(at)
                && at.asks(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.RECOVERY);
    }

    static boolean crashesSilently(Situation at) {
        return at.trial()
                        .cluster()
                        .map(ClusterSpec::group)
                        .filter(group ->
                                !group.resetsConnections() && group.containers().isEmpty())
                        .isPresent()
                && at.asks(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.RECOVERY)
                && lastsUntilTimeout(at)
                && hadCrash(at);
    }

    /** Returns true if the outage took about a timeout of the clients or more, and noticeably longer than an election. */
    private static boolean lastsUntilTimeout(Situation at) {
        double outage = at.mean(Measures.OUTAGE);
        return at.trial()
                        .cluster()
                        .flatMap(ClusterSpec::workload)
                        .filter(clients -> outage > (1 - Situation.NOTICEABLE) * clients.timeoutNanos())
                        .isPresent()
                && outage - at.mean(Measures.LEADERLESS_LONGEST) > Situation.NOTICEABLE * outage;
    }

    static boolean hadCrash(Situation at) {
        return at.results().trials().stream()
                .flatMap(trial -> trial.timeline().stream())
                .anyMatch(event -> event.kind() == TimelineEvent.Kind.CRASHED);
    }

    static boolean repeatsWrites(Situation at) {
        return at.scenario().nodes().flatMap(Nodes::like).isPresent()
                && at.lostLeader()
                && at.asks(Measures.THROUGHPUT, "operations.", "lost.");
    }

    static boolean electsInFixedTime(Situation at) {
        return isLikeZooKeeper(at, raft -> !raft.electionDelay().isZero()) && movesLeaderless(at, SLOWER_NANOS);
    }

    /** Returns true if the group is a ZooKeeper, by its preset or as a registry, and has such options. */
    private static boolean isLikeZooKeeper(Situation at, Predicate<RaftOptions> options) {
        boolean registry = RegistryGroup.system(at.scenario().services()).orElse(null) instanceof ZooKeeperSpec;
        return (registry || at.isLike(Preset.ZOOKEEPER))
                && at.trial().cluster().orElseThrow().group().protocol().options() instanceof RaftOptions raft
                && options.test(raft);
    }

    /** Returns true if a time without a leader is asked for, in which this much more or less for each election would be noticed. */
    private static boolean movesLeaderless(Situation at, double nanos) {
        return at.lostLeader()
                && nanos > Situation.NOTICEABLE * at.mean(Measures.LEADERLESS_MEAN)
                && at.asks(Measures.LEADERLESS_MEAN, Measures.LEADERLESS_LONGEST, Measures.LEADERLESS_TOTAL);
    }

    static boolean countsSmallMessages(Situation at) {
        return at.asks(Measures.LEADERLESS_BYTES);
    }
}
