package dev.drydock.sim.service.spec;

import dev.drydock.protocol.balance.HealthFactory;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.registry.DiscoverySpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * The balancers of a service.
 *
 * @param policies each of several makes a variant of the scenario; empty if the orchestrator of the containers provides
 *     its own through {@link #withPolicies}
 * @param count each balancer has its own policy, which knows only its own attempts
 * @param latency one way between a balancer and a server; none when empty
 * @param health how they judge servers; all that are listed count as healthy when empty
 * @param signals information they get from servers besides answers
 * @param assignment how requests are assigned to them
 * @param discovery how they learn which servers exist; they know all from the start when empty
 * @param zones of the balancers, in turn; when empty, the servers' zones in turn
 * @param betweenZones one way between a balancer and a server of another zone; as within a zone when empty
 * @param connections that they keep to servers; when empty, every request goes to its server without one
 * @param slots their limit on the requests at each server
 */
@RecordBuilder
public record BalancerSpec(
        List<PolicySpec<?>> policies,
        int count,
        Optional<Distribution> latency,
        Optional<HealthFactory> health,
        Optional<DiscoverySpec> discovery,
        Signals signals,
        Assignment assignment,
        List<String> zones,
        Optional<Distribution> betweenZones,
        Optional<ConnectionSpec> connections,
        MaxconnSpec slots)
        implements BalancerSpecBuilder.With {
    private static final int MOST = 100_000;

    public BalancerSpec {
        policies = List.copyOf(policies);
        zones = List.copyOf(zones);
        if (count < 1 || count > MOST) {
            throw new IllegalArgumentException("a service must have 1 to " + MOST + " balancers, not " + count);
        }
        if (zones.contains("")) {
            throw new IllegalArgumentException("a balancer's zone must have a name");
        }
        if (slots.limits() && connections.isPresent()) {
            throw new IllegalArgumentException("maxconn cannot be combined with connections, whose pools have a limit"
                    + " of their own: remove connections, or replace maxconn by connections.size");
        }
    }

    /** One that chooses as the orchestrator of the containers does. */
    public static final BalancerSpec ROUTED = new BalancerSpec(List.of(), 1, Optional.empty());

    /** Balancers that know all servers and consider them healthy. */
    public BalancerSpec(List<PolicySpec<?>> policies, int count, Optional<Distribution> latency) {
        this(
                policies,
                count,
                latency,
                Optional.empty(),
                Optional.empty(),
                Signals.DEFAULTS,
                Assignment.RANDOM,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                MaxconnSpec.NONE);
    }

    /** Returns the policy, or the first of several. */
    public PolicySpec<?> policy() {
        return policies.get(0);
    }
}
