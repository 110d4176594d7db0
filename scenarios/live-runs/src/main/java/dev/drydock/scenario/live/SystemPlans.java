package dev.drydock.scenario.live;

import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.RegistryPlan;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.protocol.InputException;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.consul.CheckSpec;
import dev.drydock.sim.registry.consul.ConsulSpec;
import dev.drydock.sim.registry.etcd.EtcdSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;

/** Converts the settings of a modelled registry to those of the real one. */
final class SystemPlans {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private SystemPlans() {}

    /**
     * Returns the settings for a service with this number of balancers.
     *
     * @throws InputException if no real system can have them
     */
    static RegistryPlan of(DiscoverySpec discovery, int balancers) {
        return switch (discovery) {
            case ZooKeeperSpec zooKeeper -> zooKeeper(zooKeeper);
            case EtcdSpec etcd
            when etcd.keepAliveNanos().isPresent() ->
                throw new InputException(
                        "live runs do not support keepalive-time, because their clients use etcd's JSON gateway: remove it");
            case EtcdSpec etcd ->
                new EtcdPlan(
                        etcd.ttlNanos() / SECOND,
                        millis("election-timeout", etcd.electionNanos()),
                        millis("heartbeat-interval", etcd.heartbeatNanos()),
                        etcd.preVote(),
                        etcd.requireLeader());
            case ConsulSpec consul -> consul(consul, balancers);
            default ->
                throw new InputException(
                        "live runs do not support the generic registry, which exists only as a model: name a system, such as discovery: { etcd: {} }");
        };
    }

    private static ZooKeeperPlan zooKeeper(ZooKeeperSpec spec) {
        return new ZooKeeperPlan(
                millis("sessionTimeout", spec.sessionTimeoutNanos()),
                millis("tickTime", spec.tickNanos()),
                millis("minSessionTimeout", spec.leastSessionNanos()),
                millis("maxSessionTimeout", spec.mostSessionNanos()),
                spec.syncLimit(),
                spec.initLimit());
    }

    private static ConsulPlan consul(ConsulSpec spec, int balancers) {
        boolean dns = spec.reading() == ConsulSpec.Reading.DNS;
        if (dns && balancers > 1 && spec.dns().grantedTtlNanos() > 0) {
            throw new InputException(
                    "live runs do not support a DNS cache that several balancers share: use one balancer, or remove dns_config.service_ttl");
        }
        return new ConsulPlan(
                check(spec.check()),
                new ConsulPlan.Reading(
                        dns, spec.grantedWaitNanos(), spec.stale(), spec.retryNanos(), spec.refreshNanos()),
                new ConsulPlan.Dns(
                        spec.dns().grantedTtlNanos(),
                        spec.dns().stale(),
                        spec.dns().maxStaleNanos()),
                new ConsulPlan.Gossip(
                        spec.gossip().probeNanos(),
                        spec.gossip().suspicion(),
                        spec.gossip().gossipNanos()),
                spec.performance().multiplier(),
                spec.performance().holdNanos());
    }

    private static ConsulPlan.Check check(CheckSpec check) {
        ConsulPlan.CheckKind kind = check.ttlNanos().isPresent()
                ? ConsulPlan.CheckKind.TTL
                : check.tcp().isPresent() ? ConsulPlan.CheckKind.TCP : ConsulPlan.CheckKind.HTTP;
        return new ConsulPlan.Check(
                kind,
                check.everyNanos(),
                check.ttlNanos().orElse(check.timeoutNanos()),
                check.failures(),
                check.successes(),
                check.status() == CheckSpec.Status.PASSING,
                check.deregisterNanos().orElse(0));
    }

    private static int millis(String key, long nanos) {
        if (nanos % MILLI != 0) {
            throw new InputException("in a live run " + key + " must be whole milliseconds, not " + nanos / 1e6 + "ms");
        }
        return Math.toIntExact(nanos / MILLI);
    }
}
