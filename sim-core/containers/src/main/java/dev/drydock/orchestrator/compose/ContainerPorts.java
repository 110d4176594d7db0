package dev.drydock.orchestrator.compose;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.PortAllocator;
import dev.drydock.sim.orchestration.PublishedPort;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Host ports of the machine's containers, reserved from their start until they have ended for good. */
final class ContainerPorts {
    private final PortAllocator ports = new PortAllocator();
    private final Map<Container, List<HostPort>> held = new LinkedHashMap<>();

    /** Reserves the ports of a container that is about to start, or returns the first port that is taken. */
    Optional<PublishedPort> take(Container container, WorkloadSpec service) {
        List<PublishedPort> wanted = published(service);
        if (wanted.isEmpty() || held.containsKey(container)) {
            return Optional.empty();
        }
        Optional<PublishedPort> lacking = tryToTake(container, wanted);
        if (lacking.isPresent()) {
            releaseEnded();
            lacking = tryToTake(container, wanted);
        }
        return lacking;
    }

    /** Returns the published ports, including host ports of a Kubernetes manifest. */
    private static List<PublishedPort> published(WorkloadSpec service) {
        return service.kube()
                .map(terms ->
                        terms.ports().all().stream().map(PublishedPort::of).toList())
                .orElse(service.published());
    }

    private Optional<PublishedPort> tryToTake(Container container, List<PublishedPort> wanted) {
        List<HostPort> taken = new ArrayList<>();
        for (PublishedPort each : wanted) {
            Optional<HostPort> port = ports.take(each);
            if (port.isEmpty()) {
                taken.forEach(ports::release);
                return Optional.of(each);
            }
            taken.add(port.get());
        }
        held.put(container, taken);
        return Optional.empty();
    }

    private void releaseEnded() {
        held.entrySet().removeIf(each -> {
            boolean ended = DependencyCheck.hasExited(each.getKey());
            if (ended) {
                each.getValue().forEach(ports::release);
            }
            return ended;
        });
    }
}
