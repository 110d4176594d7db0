package dev.drydock.sim.service.spec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Calls between services. They must name existing services and have no cycles, in which a request would never end. */
final class CallGraph {
    private final Map<String, ServiceSpec> byName = new LinkedHashMap<>();

    CallGraph(List<ServiceSpec> services) {
        services.forEach(service -> byName.put(service.name(), service));
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    void check() {
        for (ServiceSpec service : byName.values()) {
            visit(service, new ArrayList<>());
        }
    }

    private void visit(ServiceSpec service, List<String> path) {
        if (path.contains(service.name())) {
            List<String> circle = new ArrayList<>(path.subList(path.indexOf(service.name()), path.size()));
            circle.add(service.name());
            boolean deadLetters = IntStream.range(1, circle.size())
                    .anyMatch(i -> !calls(byName.get(circle.get(i - 1)), circle.get(i)));
            throw new IllegalArgumentException(
                    deadLetters
                            ? "dead letters must not return to their queue, as they would by "
                                    + String.join(", ", circle) + ": delayed retries are not modelled"
                            : "services must not call each other in a cycle: " + String.join(" calls ", circle));
        }
        path.add(service.name());
        for (String target : service.targets()) {
            ServiceSpec callee = byName.get(target);
            if (callee == null) {
                boolean queues =
                        byName.values().stream().anyMatch(each -> each.queue().isPresent());
                throw new IllegalArgumentException(service.name()
                        + (calls(service, target) ? " calls the service '" : " sends dead letters to '") + target
                        + "', which does not exist; the services " + (queues ? "and queues " : "") + "are "
                        + String.join(", ", byName.keySet()));
            }
            visit(callee, path);
        }
        path.removeLast();
    }

    private static boolean calls(ServiceSpec service, String target) {
        return service.calls().calls().stream().anyMatch(call -> call.service().equals(target));
    }
}
