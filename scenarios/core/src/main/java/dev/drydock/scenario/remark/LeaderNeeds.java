package dev.drydock.scenario.remark;

import dev.drydock.balance.leader.ByLoad;
import dev.drydock.balance.leader.NearClients;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.operator.LeadersSpec;
import java.util.List;

/** What the keys under {@code nodes.group.shards.leaders} need. */
final class LeaderNeeds {
    static final List<Need<ClusterSpec>> ALL = List.of(
            Need.of(
                    "interval delay maxTransfers",
                    cluster -> of(cluster).moves(),
                    "no policy moves leaders",
                    "set policy"),
            Need.of(
                    "policy",
                    cluster -> !of(cluster).moves()
                            || of(cluster).rounds().intervalNanos()
                                    < cluster.measure().durationNanos()
                                            - of(cluster).rounds().delayNanos(),
                    "the trial ends before the first reports arrive",
                    "shorten interval and delay"),
            Need.of(
                    "policy",
                    cluster -> !of(cluster).moves() || cluster.group().count() > 1,
                    "each shard has only one replica",
                    "raise nodes.group.count"),
            Need.of(
                    "policy",
                    cluster -> cluster.workload().isPresent()
                            || !(is(ByLoad.class, cluster) || is(NearClients.class, cluster)),
                    "it follows the operations of clients, and there are none",
                    "add a workload"),
            Need.of(
                    "policy",
                    cluster -> !is(NearClients.class, cluster)
                            || cluster.network().topology() instanceof Topology.Regions
                            || !cluster.network().links().isEmpty(),
                    "all machines are equally near the clients",
                    "set network.topology or network.regions"));

    private LeaderNeeds() {}

    static LeadersSpec of(ClusterSpec cluster) {
        return cluster.group().shards().orElseThrow().leaders();
    }

    private static boolean is(Class<?> provider, ClusterSpec cluster) {
        return provider.isInstance(of(cluster).policy().provider());
    }
}
