package dev.drydock.scenario;

import dev.drydock.protocol.TimeRange;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** A real system that a group of Raft nodes can behave like: a value of {@code nodes.like}. */
public enum Preset {
    /** etcd 3.4 with its default flags. */
    ETCD,
    /** ZooKeeper 3.8 with its sample configuration: {@code tickTime=2000}, {@code syncLimit=5}. */
    ZOOKEEPER;

    /**
     * 200 ms of {@code finalizeWait}, 100 ms until a follower tries again to connect to a leader that did not listen yet,
     * and about 100 ms, measured, in which the servers stop and start in their new roles.
     */
    private static final Duration ZOOKEEPER_ELECTION = Duration.ofMillis(400);

    /** Returns the name in scenario files. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the defaults that it gives to keys under {@code nodes}. */
    public Map<String, Map<String, Object>> defaults() {
        return switch (this) {
            case ETCD ->
                Map.of(
                        "raft",
                        Map.of(
                                "heartbeat",
                                Duration.ofMillis(100),
                                "electionTimeout",
                                TimeRange.millis(1_000, 2_000),
                                "preVote",
                                false,
                                "ticks",
                                true),
                        "disk",
                        Map.of("blocking", true));
            case ZOOKEEPER ->
                Map.of(
                        "raft",
                        Map.of(
                                "heartbeat",
                                Duration.ofSeconds(1),
                                "electionTimeout",
                                TimeRange.millis(10_000, 10_000),
                                "watchConnections",
                                true,
                                "electionDelay",
                                ZOOKEEPER_ELECTION));
        };
    }
}
