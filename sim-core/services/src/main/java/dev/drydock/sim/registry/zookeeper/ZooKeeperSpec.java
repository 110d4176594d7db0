package dev.drydock.sim.registry.zookeeper;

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

/** The settings of ZooKeeper and its clients, under the names of {@code zoo.cfg}. */
@About("settings of ZooKeeper")
public record ZooKeeperSpec(
        @About(
                "The session timeout that clients ask for; ZooKeeper keeps it within minSessionTimeout and maxSessionTimeout.")
        @Range(min = 1e6, max = 1e15)
        long sessionTimeoutNanos,

        @About(value = "Sessions expire only on multiples of this time.", key = "tickTime")
        @Range(min = 1e7, max = 3600e9)
        long tickNanos,

        @About(value = "The shortest session timeout. Default: 2 ticks.", example = "4s") @Range(min = 1e7, max = 1e15)
        OptionalLong minSessionTimeoutNanos,

        @About(value = "The longest session timeout. Default: 20 ticks.", example = "60s") @Range(min = 1e7, max = 1e15)
        OptionalLong maxSessionTimeoutNanos,

        @About("Number of ticks for which leader and followers wait for each other on an open connection.")
        @Range(min = 1, max = 10_000)
        int syncLimit,

        @About("Number of ticks in which a follower must catch up with a new leader. Only live runs use it.")
        @Range(min = 1, max = 10_000)
        int initLimit)
        implements DiscoverySpec {
    /**
     * 200 ms of {@code finalizeWait}, 100 ms until a follower tries again to connect to a leader that did not listen yet,
     * and about 100 ms, measured, in which the servers stop and start in their new roles.
     */
    private static final long ELECTION_NANOS = 400_000_000;

    /** The ticks of {@code zoo_sample.cfg}, and the session timeout of {@code zkCli.sh}. */
    public static final ZooKeeperSpec DEFAULTS =
            new ZooKeeperSpec(30_000_000_000L, 2_000_000_000L, OptionalLong.empty(), OptionalLong.empty(), 5, 10);

    public ZooKeeperSpec {
        Bounds.check(
                ZooKeeperSpec.class,
                sessionTimeoutNanos,
                tickNanos,
                minSessionTimeoutNanos,
                maxSessionTimeoutNanos,
                syncLimit,
                initLimit);
        long least = leastNanos(minSessionTimeoutNanos, tickNanos);
        long most = mostNanos(maxSessionTimeoutNanos, tickNanos);
        if (least > most) {
            throw new IllegalArgumentException(
                    "minSessionTimeout must be at most maxSessionTimeout, but they are " + least / 1_000_000 + "ms and "
                            + most / 1_000_000 + "ms; their defaults are 2 and 20 times tickTime");
        }
    }

    /** Returns the session timeout that clients get. */
    public long negotiatedNanos() {
        return Math.clamp(sessionTimeoutNanos, leastSessionNanos(), mostSessionNanos());
    }

    /** Returns {@code minSessionTimeout}, or its default. */
    public long leastSessionNanos() {
        return leastNanos(minSessionTimeoutNanos, tickNanos);
    }

    /** Returns {@code maxSessionTimeout}, or its default. */
    public long mostSessionNanos() {
        return mostNanos(maxSessionTimeoutNanos, tickNanos);
    }

    private static long leastNanos(OptionalLong given, long tickNanos) {
        return given.orElse(2 * tickNanos);
    }

    private static long mostNanos(OptionalLong given, long tickNanos) {
        return given.orElse(20 * tickNanos);
    }

    @Override
    public Optional<Expiry> expiry(Condition server) {
        long granted = negotiatedNanos();
        String bound = granted < sessionTimeoutNanos ? "maxSessionTimeout" : "minSessionTimeout";
        Term rule = granted == sessionTimeoutNanos
                ? RegistryKind.SESSION.of(Term.time(granted))
                : RegistryKind.BOUNDED_SESSION.of(
                        Term.time(granted), bound, granted > sessionTimeoutNanos ? bound : "sessionTimeout");
        return Expiry.ofLease(server, rule, granted + tickNanos);
    }

    @Override
    public String system() {
        return "ZooKeeper";
    }

    @Override
    public List<Object> shared() {
        return List.of(tickNanos, minSessionTimeoutNanos, maxSessionTimeoutNanos, syncLimit, initLimit);
    }

    /** The leader pings twice in each tick, and a connection may be silent for {@code syncLimit} ticks. */
    @Override
    public Optional<Elections> elections() {
        return Optional.of(Elections.ranked(syncLimit * tickNanos, tickNanos / 2, ELECTION_NANOS));
    }

    @Override
    public Directory directory(Simulation simulation, List<RegisteredService> services, int nodes) {
        return new EnsembleDirectory(simulation, services, nodes, ensemble -> new ZooKeeper(ensemble, this));
    }

    static ZooKeeperSpec of(RegisteredService service) {
        return (ZooKeeperSpec) service.discovery();
    }
}
