package dev.drydock.sim.service;

import dev.drydock.record.Ending;
import dev.drydock.record.course.Completeness;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.spec.CallSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds out whether the faults of a scenario leave a service without servers, or a queue without its broker. */
final class ServiceEnding {
    private ServiceEnding() {}

    /** Returns the state of a service now. Servers in containers are left to the ending of their workload. */
    static Optional<Ending> of(Service service, ServerFaults faults) {
        String name = service.spec.name();
        if (service instanceof QueuedService queue && queue.outages().inEffect() > 0) {
            return Optional.of(Completeness.lacking(
                    name,
                    "no broker",
                    queue.outages().inEffect() == queue.outages().passing()));
        }
        String what = service instanceof QueuedService ? "no consumer that works" : Completeness.NO_SERVER;
        return service.pool() == null && isDown(service)
                ? Optional.of(Completeness.lacking(name, what, faults.passing() > 0))
                : Optional.empty();
    }

    /** Returns true if a service has had servers, and none of them answers now. */
    static boolean isDown(Service service) {
        for (int server = service.servers.count() - 1; server >= 0; server--) {
            if (service.servers.at(server).isInService()) {
                return false;
            }
        }
        return service.servers.count() > 0;
    }

    /** Returns the services without which no request of a service succeeds, also those behind others. */
    static List<Service> needed(Service service, Function<String, Service> named) {
        List<Service> all = new ArrayList<>(List.of(service));
        for (int at = 0; at < all.size(); at++) {
            for (CallSpec call : all.get(at).spec.calls().toServices()) {
                Service callee = named.apply(call.service());
                // A broker takes messages even while none of its consumers works.
                if (call.needed() > 0 && callee.spec.broker().isEmpty() && !all.contains(callee)) {
                    all.add(callee);
                }
            }
        }
        return all.subList(1, all.size());
    }
}
