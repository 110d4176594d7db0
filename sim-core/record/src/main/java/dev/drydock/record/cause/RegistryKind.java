package dev.drydock.record.cause;

import java.util.List;

/** The causes of failed look-ups, and the rules by which a registry is late. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum RegistryKind implements CauseKind {
    // Failed look-ups.
    NO_MAJORITY("no-majority", "look-ups without a majority", "{registry} had no working majority, and {rule}", ""),
    ELECTION("election", "look-ups during elections", "{registry} had no leader, and {rule}", ""),
    NODE_DOWN(
            "node-down",
            "look-ups at nodes that were down",
            "they went to a node of {registry} that was down",
            "faults"),
    NODE_FROZEN("node-frozen", "look-ups at frozen nodes", "they went to a frozen node of {registry}", "faults"),
    LEADER_FROZEN("node-frozen", "look-ups at frozen nodes", "{registry}'s leader was frozen, and {rule}", ""),
    NODE_CUT_OFF("node-cut-off", "look-ups at cut-off nodes", "their node of {registry} was cut off, and {rule}", ""),
    LEADER_CHANGED(
            "leader-changed",
            "look-ups ended by a change of leader",
            "{registry} closed the connection when its leader changed",
            "faults"),
    NO_ANSWER(
            "no-answer", "look-ups that timed out", "the answer of {registry} did not get through in time", "network"),

    // Why a look-up needs a leader.
    ONLY_LEADER("only the leader answers", "{key}: false"),
    NO_COPY("the node had no copy yet", "faults"),
    OLD_COPY("the node's copy was too old", "max_stale"),
    REQUIRE_LEADER("watches end without a leader", "require-leader"),
    SERVES_WITH_LEADER("nodes serve only under a leader", "faults"),

    // How long it takes until balancers learn of a change.
    LEASE("until the lease expired", "ttl: {time}"),
    SHORTEST_LEASE("for {time}, the shortest lease", "election-timeout"),
    SESSION("until the session expired", "sessionTimeout: {time}"),
    BOUNDED_SESSION("for a session of {time}, bounded by {bound}", "{key}"),
    GOSSIP("until gossip noticed", "gossip_lan"),
    CHECK("until the next check", "check.interval: {time}"),
    CHECK_TTL("until the check expired", "check.ttl: {time}"),
    CHECKS("until enough checks had failed", "check.failures_before_critical: {count}"),
    DNS("in DNS answers up to {time} old", "{key}"),
    POLL("until the next poll", "every: {time}"),
    MOMENT("for a moment", "");

    private final Row row;

    RegistryKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    RegistryKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("registry", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
