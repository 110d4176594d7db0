package dev.drydock.scenario.load;

import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.Forms;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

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
                .map(service -> in(plain, service)
                        .map(other -> withLoad(
                                service,
                                load -> load * (offered(service) / offered(other.withTraffic(service.traffic())))))
                        .orElse(service))
                .toList();
        return with(modelled, services, modelled.sweep());
    }

    /** Returns a scenario to print, with its variants' loads as far as one value or a sweep of the load can hold them. */
    static Scenario ofSweep(Scenario modelled, List<Variant> variants) {
        Map<String, Object> sweep = new LinkedHashMap<>(modelled.sweep());
        List<ServiceSpec> services = new ArrayList<>();
        for (ServiceSpec service : modelled.services()) {
            String key = "services." + service.name() + ".traffic.load";
            Map<String, Object> named = new LinkedHashMap<>();
            ServiceSpec same = service;
            for (Variant variant : variants) {
                Optional<Double> load = in(variant.scenario(), service)
                        .flatMap(ServiceSpec::traffic)
                        .flatMap(TrafficSpec::load);
                if (load.isPresent()) {
                    named.put(variant.settings().getOrDefault(key, ""), Forms.LOAD.print(load.get()));
                    same = sweep.containsKey(key) ? service : withLoad(service, own -> load.get());
                }
            }
            sweep.computeIfPresent(key, (path, values) -> named);
            services.add(same);
        }
        return with(modelled, services, sweep);
    }

    private static Optional<ServiceSpec> in(Scenario scenario, ServiceSpec service) {
        return scenario.services().stream()
                .filter(other -> other.name().equals(service.name()))
                .findFirst();
    }

    private static Scenario with(Scenario modelled, List<ServiceSpec> services, Map<String, Object> sweep) {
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
                sweep,
                modelled.answer(),
                modelled.parts(),
                modelled.monitor(),
                modelled.figures());
    }

    private static ServiceSpec withLoad(ServiceSpec service, UnaryOperator<Double> change) {
        return service.withTraffic(service.traffic()
                .map(own -> new TrafficSpec(own.arrivals(), own.load().map(change), own.keys(), own.priorities())));
    }

    /** The offered load; for containers, whose number a model does not change, that of a single replica. */
    private static double offered(ServiceSpec service) {
        return service.withServers(service.servers().withContainers(Optional.empty()))
                .offeredLoad()
                .orElseThrow();
    }
}
