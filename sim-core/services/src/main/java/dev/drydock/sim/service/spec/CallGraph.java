package dev.drydock.sim.service.spec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Calls between services, and the ways of dead letters. They must name existing services. Only the dead letters of queues may
 * form cycles: in any other, a request would never end.
 */
final class CallGraph {
    private final Map<String, ServiceSpec> byName = new LinkedHashMap<>();

    CallGraph(List<ServiceSpec> services) {
        services.forEach(service -> byName.put(service.name(), service));
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    void check() {
        byName.values().forEach(this::requireTargets);
        for (ServiceSpec service : byName.values()) {
            service.targets().stream()
                    .filter(target -> service.queue().isEmpty() || calls(service, target))
                    .forEach(target -> cycle(service.name(), target).ifPresent(this::refuse));
        }
        byName.values().forEach(new MessageRoutes(List.copyOf(byName.values()))::check);
    }

    private void requireTargets(ServiceSpec service) {
        for (String target : service.targets()) {
            if (!byName.containsKey(target)) {
                throw missing(service, target);
            }
        }
    }

    private ServiceMistake missing(ServiceSpec service, String target) {
        boolean queues = byName.values().stream().anyMatch(each -> each.queue().isPresent());
        String rest = " '" + target + "', which does not exist; the services " + (queues ? "and queues " : "") + "are "
                + String.join(", ", byName.keySet());
        Optional<RoutingSpec.Retry> retry = service.routing().retry();
        if (calls(service, target)) {
            return new ServiceMistake(
                    service,
                    service.callsKey(),
                    service.name() + " calls the service" + rest
                            + (byName.containsKey(CallSpec.GROUP)
                                    ? ""
                                    : "; for a consensus group, write service: group"));
        }
        if (retry.filter(each -> each.via().contains(target)).isPresent()) {
            return new ServiceMistake(service, "retry.via", service.name() + " sends its retries to" + rest);
        }
        if (retry.flatMap(RoutingSpec.Retry::parkIn).equals(Optional.of(target))) {
            return new ServiceMistake(service, "retry.parkIn", service.name() + " parks messages in" + rest);
        }
        return new ServiceMistake(service, "", service.name() + " sends dead letters to" + rest);
    }

    /** Returns the shortest cycle that begins with this step, with its first name again at the end. */
    private Optional<List<String>> cycle(String from, String to) {
        Map<String, String> before = new TreeMap<>();
        before.put(to, from);
        ArrayDeque<String> open = new ArrayDeque<>(List.of(to));
        while (!open.isEmpty() && !before.containsKey(from)) {
            String name = open.poll();
            for (String target : byName.get(name).targets()) {
                if (before.putIfAbsent(target, name) == null) {
                    open.add(target);
                }
            }
        }
        if (!before.containsKey(from)) {
            return Optional.empty();
        }
        List<String> circle = new ArrayList<>(List.of(from));
        do {
            circle.addFirst(before.get(circle.getFirst()));
        } while (!circle.getFirst().equals(from));
        return Optional.of(circle);
    }

    private void refuse(List<String> circle) {
        boolean deadLetters =
                IntStream.range(1, circle.size()).anyMatch(i -> !calls(byName.get(circle.get(i - 1)), circle.get(i)));
        throw new IllegalArgumentException(
                deadLetters
                        ? "dead letters must not return by way of a call or a service, as they would by "
                                + String.join(", ", circle) + ": for delayed retries, use queues and their key retry"
                        : "services must not call each other in a cycle: " + String.join(" calls ", circle));
    }

    private static boolean calls(ServiceSpec service, String target) {
        return service.calls().calls().stream().anyMatch(call -> call.service().equals(target));
    }
}
