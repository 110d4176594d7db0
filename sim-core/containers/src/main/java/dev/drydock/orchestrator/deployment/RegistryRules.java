package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Cause;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.ReplicaKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.DiscoverySpec.Expiry;
import dev.drydock.sim.registry.DiscoverySpec.Lag;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds out why a registry lists replicas that do not answer, or does not list those that do. Each cause is made once. */
final class RegistryRules {
    /** Allows for a write to the registry, and for the way to the balancers. */
    private static final long SLACK_NANOS = 1_000_000_000L;

    private final DiscoverySpec registry;
    private final OutageRules rules;
    private final long listingNanos;
    private final Map<Outage, Optional<Expiry>> expiries = new EnumMap<>(Outage.class);
    private Cause replaced;
    private Cause started;

    RegistryRules(DiscoverySpec registry, OutageRules rules) {
        this.registry = registry;
        this.rules = rules;
        this.listingNanos = registry.listingLag().map(Lag::longestNanos).orElse(0L) + SLACK_NANOS;
    }

    /** Returns how balancers come to drop a replica with this outage; null if they never do. */
    Expiry expiry(Outage outage, ContainerSpec container) {
        if (!expiries.containsKey(outage)) {
            Trouble trouble = outage == Outage.HANGS
                    ? new Trouble.Pause()
                    : new Trouble.Crash(outage == Outage.MACHINE_DOWN || outage == Outage.CUT_OFF);
            expiries.put(
                    outage,
                    outage == Outage.STOPPED
                            ? Optional.of(deregistration(container))
                            : registry.expiry(Condition.of(List.of(trouble))));
        }
        return expiries.get(outage).orElse(null);
    }

    private Expiry deregistration(ContainerSpec container) {
        long delay = container.behaviour().shutdownDelayNanos();
        long grace = container.stopGraceNanos();
        Optional<Lag> lag = registry.readingLag();
        Term until = lag.map(Lag::rule).orElse(RegistryKind.MOMENT.of());
        return new Expiry(
                delay > grace
                        ? until.with(ReplicaKind.CUT_SHORT.of("shutdownDelay", Term.time(grace)))
                        : until.keyed("shutdownDelay", Term.time(delay)),
                lag.map(Lag::longestNanos).orElse(0L) + SLACK_NANOS,
                false);
    }

    /**
     * Returns the cause for requests that find no replica while new ones wait to be listed.
     *
     * @param waitedNanos since the latest of them registered
     * @param revision theirs, if an update has stopped the old ones; otherwise null
     * @return null if the registry should have listed them by now
     */
    Cause unlisted(long waitedNanos, ContainerSpec revision) {
        if (waitedNanos > listingNanos) {
            return null;
        }
        if (revision != null) {
            replaced = replaced == null ? replaced(revision) : replaced;
            return replaced;
        }
        if (started == null) {
            started = Cause.of(ReplicaKind.NOT_LISTED_YET.of(rules.noun, rules.workload, registry.system(), lag()));
        }
        return started;
    }

    private Cause replaced(ContainerSpec revision) {
        OptionalLong minReady = rules.minReady(revision);
        Term cause = ReplicaKind.REPLACED.of(rules.noun, rules.workload, registry.system());
        return Cause.of(
                minReady.isPresent()
                        ? cause.keyed("minReady", Term.time(minReady.getAsLong()))
                        : cause.keyed(lag().key()));
    }

    private Term lag() {
        return registry.listingLag()
                .map(Lag::rule)
                .orElse(RegistryKind.MOMENT.of().keyed("replicas"));
    }
}
