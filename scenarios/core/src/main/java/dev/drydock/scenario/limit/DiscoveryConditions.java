package dev.drydock.scenario.limit;

import dev.drydock.raft.RaftOptions;
import dev.drydock.scenario.RegistryGroup;
import dev.drydock.sim.registry.consul.ConsulSpec;
import dev.drydock.sim.registry.etcd.EtcdSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;

/** When the model of a registry could change an answer about a service that uses it. */
final class DiscoveryConditions {
    private static final String NEW_WAIT = "discovery.newWait";
    private static final String DEAD_LISTED = "discovery.deadListed";

    /** By how much a real ZooKeeper replaces a killed leader sooner. */
    private static final double FASTER_NANOS = 2e8;

    private DiscoveryConditions() {}

    static boolean waitsForChecks(Situation at) {
        return at.registry() instanceof ConsulSpec consul
                && consul.check().successes() > 1
                && consul.check().ttlNanos().isEmpty()
                && at.own(NEW_WAIT) > 0
                && (at.asks(NEW_WAIT, "discovery.lost.new", "discovery.stale")
                        || (at.asksOfLosses() && at.own("discovery.lost.new") > 0));
    }

    static boolean losesConsulsLeader(Situation at) {
        return at.registry() instanceof ConsulSpec
                && at.lostLeader()
                && at.own(DEAD_LISTED) > 0
                && (at.asks(DEAD_LISTED, "discovery.lost.dead", "discovery.stale") || at.asksOfLosses());
    }

    static boolean electsAsZooKeeper(Situation at) {
        return at.registry() instanceof ZooKeeperSpec
                && electsAsSystem(at)
                && GroupConditions.movesLeaderless(at, FASTER_NANOS);
    }

    static boolean electsAsEtcd(Situation at) {
        return at.registry() instanceof EtcdSpec
                && electsAsSystem(at)
                && GroupConditions.movesLeaderless(at, Double.POSITIVE_INFINITY);
    }

    private static boolean electsAsSystem(Situation at) {
        return at.scenario().nodes().stream()
                .noneMatch(nodes ->
                        nodes.options().get("raft") instanceof RaftOptions raft && RegistryGroup.hasOwnElections(raft));
    }
}
