package dev.drydock.scenario.live;

import dev.drydock.engine.server.Trouble;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Optional;

/** What live balancers use in place of the current load of servers, which only simulated ones know. */
final class LoadStandIns {
    private LoadStandIns() {}

    /**
     * Returns a sentence if the policy of a service can choose differently because of that.
     *
     * @param polls true if its balancers ask the servers; otherwise they count their own attempts
     */
    static Optional<String> warning(ServiceSpec service, boolean polls) {
        PolicySpec<?> policy = service.balancer().policies().getFirst();
        if (!(policy.hears().contains(Hears.REQUESTS) || policy.hears().contains(Hears.WORK))
                || policy.sees(service.balancer().signals().information())
                        .refreshNanos()
                        .isPresent()) {
            return Optional.empty();
        } else if (polls) {
            return Optional.of("The live balancers of " + service.name() + " ask servers for their load every "
                    + BoardPlan.CURRENT.refreshNanos() / 1_000_000
                    + " ms. Simulated ones know it at once, so they can choose better.");
        }
        return Optional.of(
                        "The live balancer of " + service.name()
                                + " counts its open attempts as the requests at each server. Unlike the simulated one, it includes those"
                                + " that are in transit, were lost or wait for calls. To compare them, set balancer.information.refresh.")
                .filter(any -> hasAttemptsElsewhere(service));
    }

    private static boolean hasAttemptsElsewhere(ServiceSpec service) {
        return service.balancer().latency().isPresent()
                || service.balancer().betweenZones().isPresent()
                || (!service.calls().calls().isEmpty() && !service.calls().holdsCore())
                || service.servers().faults().stream()
                        .map(ServerFault::trouble)
                        .anyMatch(trouble -> trouble instanceof Trouble.Leak
                                || trouble instanceof Trouble.BlackHole
                                || trouble.equals(new Trouble.Crash(true)));
    }
}
