package dev.drydock.scenario;

import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.DiscoverySpec.Elections;
import dev.drydock.sim.registry.etcd.EtcdSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A real system that a group of Raft nodes can behave like: a value of {@code nodes.like}. */
public enum Preset {
    /** etcd 3.4 with its default flags. */
    ETCD(EtcdSpec.DEFAULTS),
    /** ZooKeeper 3.8 with its sample configuration: {@code tickTime=2000}, {@code syncLimit=5}. */
    ZOOKEEPER(ZooKeeperSpec.DEFAULTS);

    @SuppressWarnings("ImmutableEnumChecker") // A record of numbers.
    private final Elections elections;

    Preset(DiscoverySpec system) {
        this.elections = system.elections().orElseThrow();
    }

    /** Returns the name in scenario files. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the defaults that it gives to keys under {@code nodes}. Its elections are those of the same system as a registry. */
    public Map<String, Map<String, Object>> defaults() {
        return defaults(false);
    }

    /**
     * Returns those defaults for a kind of clients.
     *
     * @param askFollowers false if they look for the leader; they would take a follower that answers a read for it
     */
    public Map<String, Map<String, Object>> defaults(boolean askFollowers) {
        Map<String, Object> raft = new TreeMap<>();
        raft.put("heartbeat", Duration.ofNanos(elections.heartbeatNanos()));
        raft.put("electionTimeout", elections.electionTimeout());
        raft.put("preVote", elections.preVote());
        raft.put("ticks", elections.ticks());
        raft.put("watchConnections", elections.watchConnections());
        raft.put("electionDelay", Duration.ofNanos(elections.electionDelayNanos()));
        raft.put("stopWithoutQuorum", elections.watchConnections());
        raft.put("followerReads", askFollowers);
        raft.put("snapshotEvery", 100_000);
        if (this == ETCD) {
            raft.put("maxBytesPerAppend", 1 << 20);
        }
        return Map.of("raft", raft, "disk", Map.of("blocking", elections.blockingDisk()));
    }
}
