package dev.drydock.live.plan;

/**
 * The flags of etcd, and the settings of its clients.
 *
 * @param ttlSeconds that servers ask for their leases
 * @param requireLeader true if a balancer leaves a member that has no leader
 */
public record EtcdPlan(long ttlSeconds, int electionMillis, int heartbeatMillis, boolean preVote, boolean requireLeader)
        implements RegistryPlan {}
