package dev.drydock.sim.registry.etcd;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.RegisteredService;
import dev.drydock.sim.registry.ensemble.EnsembleDirectory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The settings of etcd and its clients, under the names of its flags. */
@About("settings of etcd")
public record EtcdSpec(
        @About("Time to live of a server's lease, in whole seconds; etcd grants at least 1.5 election timeouts.")
        @Range(min = 1e9, max = 1e15)
        long ttlNanos,

        @About(
                value =
                        "A follower starts an election after one to two times this; a new leader adds it to every lease.",
                key = "election-timeout")
        @Range(min = 5e6, max = 50e9)
        long electionNanos,

        @About(value = "Time between two heartbeats of the leader.", key = "heartbeat-interval") @Range(min = 1e6)
        long heartbeatNanos,

        @About(
                value = "Whether a member first asks if it could win an election; etcd does so by default from 3.5.",
                key = "pre-vote")
        boolean preVote,

        @About(
                value =
                        "Whether a balancer leaves a member that has had no leader for three election timeouts; otherwise"
                                + " its watch stays there and is silent.",
                key = "require-leader")
        boolean requireLeader,

        @About(
                value =
                        "Time between two pings of a balancer to its member, at least 10s. Default: none, as in the Go client, so that"
                                + " a watch on a frozen member stays there.",
                key = "keepalive-time",
                example = "10s")
        @Range(min = 1e7, max = 1e15)
        OptionalLong keepAliveNanos,

        @About(
                value = "How long a balancer waits for the answer to a ping before it moves on.",
                key = "keepalive-timeout")
        @Range(min = 1e7, max = 1e15)
        long keepAliveTimeoutNanos)
        implements DiscoverySpec {
    private static final long SECOND = 1_000_000_000L;

    /** The defaults of etcd 3.4, and leases of ten seconds. */
    public static final EtcdSpec DEFAULTS =
            new EtcdSpec(10 * SECOND, SECOND, SECOND / 10, false, false, OptionalLong.empty(), 20 * SECOND);

    public EtcdSpec {
        Bounds.check(
                EtcdSpec.class,
                ttlNanos,
                electionNanos,
                heartbeatNanos,
                preVote,
                requireLeader,
                keepAliveNanos,
                keepAliveTimeoutNanos);
        if (ttlNanos % SECOND != 0) {
            throw new IllegalArgumentException(
                    "ttl must be whole seconds, as in etcd, not " + ttlNanos / 1_000_000 + "ms");
        }
        if (electionNanos / 5 < heartbeatNanos) {
            throw new IllegalArgumentException(
                    "election-timeout must be at least 5 times heartbeat-interval, as in etcd, but they are "
                            + electionNanos / 1_000_000 + "ms and " + heartbeatNanos / 1_000_000 + "ms");
        }
    }

    /** Returns the time to live that leases get. */
    public long grantedNanos() {
        long least = 3 * (electionNanos / heartbeatNanos) / 2 * heartbeatNanos;
        return Math.max(ttlNanos, Math.ceilDiv(least, SECOND) * SECOND);
    }

    /** Returns the election timeout in effect: etcd counts it in whole heartbeats. */
    public long tickedNanos() {
        return electionNanos / heartbeatNanos * heartbeatNanos;
    }

    /** Returns the time between two pings, with the minimum of grpc-go. */
    public OptionalLong pingNanos() {
        return keepAliveNanos.isEmpty()
                ? keepAliveNanos
                : OptionalLong.of(Math.max(10 * SECOND, keepAliveNanos.getAsLong()));
    }

    @Override
    public Optional<Expiry> expiry(Condition server) {
        long granted = grantedNanos();
        Term rule = (granted == ttlNanos ? RegistryKind.LEASE : RegistryKind.SHORTEST_LEASE).of(Term.time(granted));
        return Expiry.ofLease(server, rule, granted + electionNanos);
    }

    @Override
    public String system() {
        return "etcd";
    }

    @Override
    public List<Object> shared() {
        return List.of(electionNanos, heartbeatNanos, preVote);
    }

    @Override
    public Optional<Elections> elections() {
        return Optional.of(Elections.ticking(tickedNanos(), heartbeatNanos, preVote));
    }

    @Override
    public Directory directory(Simulation simulation, List<RegisteredService> services, int nodes) {
        return new EnsembleDirectory(simulation, services, nodes, ensemble -> new Etcd(ensemble, this));
    }

    static EtcdSpec of(RegisteredService service) {
        return (EtcdSpec) service.discovery();
    }
}
