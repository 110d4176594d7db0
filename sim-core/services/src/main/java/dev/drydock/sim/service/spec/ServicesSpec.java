package dev.drydock.sim.service.spec;

import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.RegisteredService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The services of a scenario: a complete specification of its trials except for the seed. Immutable.
 *
 * @param services at least one, with distinct names
 */
public record ServicesSpec(List<ServiceSpec> services, MeasureSpec measure) {

    /** @throws IllegalArgumentException with a sentence for the user */
    public ServicesSpec {
        services = GroupCallers.resolved(services);
        if (services.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one service");
        }
        Set<String> names = new HashSet<>();
        for (ServiceSpec service : services) {
            if (service.balancer().policies().isEmpty()) {
                throw new IllegalArgumentException(
                        "the balancer of " + service.name() + " needs a policy, such as random");
            }
            if (!names.add(service.name())) {
                throw new ServiceMistake(
                        service,
                        "",
                        (service.queue().isPresent() ? "a service and a queue" : "two services") + " have the name "
                                + service.name());
            }
        }
        if (services.stream().allMatch(service -> service.traffic().isEmpty())) {
            throw new IllegalArgumentException(
                    services.stream().anyMatch(service -> service.queue().isPresent())
                            ? "at least one queue needs publish or a backlog, or one service needs traffic"
                            : "at least one service needs traffic");
        }
        ServiceNames.requireDistinctMeasures(services);
        new CallGraph(services).check();
        requireOneRegistry(services);
    }

    private static void requireOneRegistry(List<ServiceSpec> services) {
        List<ServiceSpec> listed = services.stream()
                .filter(service -> service.balancer().discovery().isPresent())
                .toList();
        for (ServiceSpec service : listed) {
            DiscoverySpec first = listed.getFirst().balancer().discovery().orElseThrow();
            DiscoverySpec own = service.balancer().discovery().orElseThrow();
            String name = listed.getFirst().name();
            if (!own.system().equals(first.system())) {
                throw new IllegalArgumentException("all services must use the same registry, but " + name + " uses "
                        + first.system() + " and " + service.name() + " uses " + own.system());
            }
            if (!own.shared().equals(first.shared())) {
                throw new IllegalArgumentException(name + " and " + service.name() + " share the nodes of "
                        + own.system() + ", so they must have the same settings for them, such as the timing of"
                        + " elections; only those of servers and balancers may differ");
            }
        }
    }

    /** Returns true if a service or the consumers of a queue call the consensus group. */
    public boolean callsGroup() {
        return services.stream().anyMatch(service -> service.calls().toGroup());
    }

    /** Returns the services whose servers are discovered through a registry, with any containers on one machine. */
    public List<RegisteredService> registered() {
        return registered(1);
    }

    /** Returns the services whose servers are discovered through a registry, with any containers on this number of machines. */
    public List<RegisteredService> registered(int machines) {
        List<RegisteredService> registered = new ArrayList<>();
        for (ServiceSpec service : services) {
            BalancerSpec balancer = service.balancer();
            boolean own = service.servers().containers().isEmpty();
            int servers = own ? service.servers().servers().size() : 0;
            balancer.discovery()
                    .ifPresent(discovery -> registered.add(new RegisteredService(
                            service.name(), servers, balancer.count(), discovery, own ? 0 : machines)));
        }
        return registered;
    }
}
