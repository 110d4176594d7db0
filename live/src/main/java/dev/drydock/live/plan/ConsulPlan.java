package dev.drydock.live.plan;

/**
 * The settings of Consul's agents and of their clients.
 *
 * @param check of each server
 * @param reading how balancers read the passing servers
 * @param dns Consul's {@code dns_config}
 * @param gossip its {@code gossip_lan}
 * @param raftMultiplier its {@code performance.raft_multiplier}
 * @param holdNanos its {@code performance.rpc_hold_timeout}
 */
public record ConsulPlan(Check check, Reading reading, Dns dns, Gossip gossip, int raftMultiplier, long holdNanos)
        implements RegistryPlan {
    /** The kinds of checks. */
    public enum CheckKind {
        HTTP,
        TCP,
        TTL
    }

    /**
     * A health check.
     *
     * @param everyNanos between two checks, or two updates of a TTL check
     * @param limitNanos the timeout of a check, or the TTL
     * @param failures in a row that make a server critical
     * @param successes in a row that make it pass
     * @param passing true if a new server passes before it has been checked
     * @param deregisterNanos after which a critical server is deregistered; 0 for never
     */
    public record Check(
            CheckKind kind,
            long everyNanos,
            long limitNanos,
            int failures,
            int successes,
            boolean passing,
            long deregisterNanos) {}

    /**
     * How balancers read.
     *
     * @param dns true for DNS, false for blocking queries
     * @param waitNanos of a blocking query; at most what Consul grants
     * @param stale true if any Consul server may answer a blocking query
     * @param retryNanos after a blocking query that failed
     * @param refreshNanos between two DNS queries
     */
    public record Reading(boolean dns, long waitNanos, boolean stale, long retryNanos, long refreshNanos) {}

    /** The values of {@code service_ttl}, {@code allow_stale} and {@code max_stale}. */
    public record Dns(long ttlNanos, boolean stale, long maxStaleNanos) {}

    /** The values of {@code probe_interval}, {@code suspicion_mult} and {@code gossip_interval}. */
    public record Gossip(long probeNanos, int suspicion, long gossipNanos) {}
}
