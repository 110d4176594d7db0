package dev.drydock.sim.registry.lease;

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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** How a service's servers are listed in the generic registry, and how its balancers read the list. */
public record LeaseSpec(
        @About("How long after its last heartbeat the registry removes a server from the list.")
        long ttlNanos,

        @About("Time between two heartbeats of a server; each is a write to the registry.") @Range(above = 0)
        long heartbeatNanos,

        @About(
                value =
                        "How balancers learn of changes: with poll, they ask the group periodically; with watch, one node"
                                + " reports the changes that it applies.",
                key = "read")
        Reading reading,

        @About("Time between two polls, or between two signs of life of the watched node.") @Range(above = 0)
        long everyNanos,

        @About("How long a node may take to answer a heartbeat or a poll; then another node is asked.")
        @Range(above = 0)
        long timeoutNanos,

        @About(value = "Age at which a list is dropped if it was not renewed. Default: never.", example = "1m")
        OptionalLong dropAfterNanos)
        implements DiscoverySpec {

    /** The ways in which a balancer learns of changes. */
    public enum Reading {
        /**
         * The balancer periodically asks the group, through the protocol: the list is as recent as the question, or
         * more.
         */
        POLL,
        /** The balancer is connected to one node, which reports each change when that node applies it. */
        WATCH
    }

    /** Leases of three seconds, heartbeats and polls every second, lists that are never dropped. */
    public static final LeaseSpec DEFAULTS = new LeaseSpec(
            3_000_000_000L, 1_000_000_000L, Reading.POLL, 1_000_000_000L, 1_000_000_000L, OptionalLong.empty());

    public LeaseSpec {
        Bounds.check(LeaseSpec.class, ttlNanos, heartbeatNanos, reading, everyNanos, timeoutNanos, dropAfterNanos);
        if (ttlNanos <= heartbeatNanos) {
            throw new IllegalArgumentException("a lease must outlive a heartbeat: ttl must be above heartbeat");
        }
        if (dropAfterNanos.isPresent() && dropAfterNanos.getAsLong() <= everyNanos) {
            throw new IllegalArgumentException(
                    "a list must be renewed before it is dropped: dropAfter must be above every");
        }
    }

    @Override
    public Optional<Expiry> expiry(Condition server) {
        Term rule = readingLag()
                .filter(any -> everyNanos > ttlNanos)
                .map(Lag::rule)
                .orElse(RegistryKind.LEASE.of(Term.time(ttlNanos)));
        return Expiry.ofLease(server, rule, ttlNanos + everyNanos);
    }

    @Override
    public Optional<Lag> readingLag() {
        return reading == Reading.POLL
                ? Optional.of(new Lag(RegistryKind.POLL.of(Term.time(everyNanos)), everyNanos))
                : Optional.empty();
    }

    @Override
    public String system() {
        return "the generic registry";
    }

    @Override
    public Optional<Elections> elections() {
        return Optional.empty();
    }

    @Override
    public Directory directory(Simulation simulation, List<RegisteredService> services, int nodes) {
        return new LeaseDirectory(simulation, services, nodes);
    }

    static LeaseSpec of(RegisteredService service) {
        return (LeaseSpec) service.discovery();
    }
}
