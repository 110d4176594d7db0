package dev.drydock.scenario.load;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the arrival rate when a model replaces parts of a scenario: a load of 70 % refers to the servers as the
 * scenario defines them, and the same number of requests arrives when the model makes the servers slower.
 */
final class SameTraffic {
    private SameTraffic() {}

    /**
     * Returns the scenario under a model, with the traffic that it has without the model.
     *
     * @param plain the same scenario without the model
     */
    static Scenario of(Scenario modelled, Scenario plain) {
        List<ServiceSpec> services = modelled.services().stream()
                .map(service -> plain.services().stream()
                        .filter(other -> other.name().equals(service.name()))
                        .findFirst()
                        .map(other -> of(service, other))
                        .orElse(service))
                .toList();
        return new Scenario(
                modelled.title(),
                modelled.about(),
                modelled.seed(),
                modelled.durationNanos(),
                modelled.network(),
                modelled.machines(),
                modelled.nodes(),
                services,
                modelled.workload(),
                modelled.faults(),
                modelled.operator(),
                modelled.measure(),
                modelled.expect(),
                modelled.live(),
                modelled.sweep(),
                modelled.answer(),
                modelled.parts(),
                modelled.monitor(),
                modelled.figures());
    }

    private static ServiceSpec of(ServiceSpec service, ServiceSpec plain) {
        Optional<TrafficSpec> traffic = service.traffic();
        if (traffic.flatMap(TrafficSpec::load).isEmpty()) {
            return service;
        }
        double slower = offered(service) / offered(plain.withTraffic(traffic));
        TrafficSpec same = new TrafficSpec(
                traffic.get().arrivals(),
                traffic.get().load().map(load -> load * slower),
                traffic.get().keys(),
                traffic.get().priorities());
        return service.withTraffic(Optional.of(same));
    }

    /** The offered load; for containers, whose number a model does not change, that of a single replica. */
    private static double offered(ServiceSpec service) {
        return service.withServers(service.servers().withContainers(Optional.empty()))
                .offeredLoad()
                .orElseThrow();
    }
}
