package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.UnmetNeed;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.service.PulledQueue;
import dev.drydock.sim.service.Services;
import java.util.List;
import java.util.Optional;

/** Finds out whether containers have what they need to be ready, from the true state of the others. */
final class ReadinessNeeds {
    private final NeedGraph graph;
    private final Machines machines;
    private final List<ReplicaMeter> meters;
    /** Null if no group runs in containers; then nothing needs a quorum. */
    private final PlacedNodes group;
    /** Null if there are none; then nothing needs a queue. */
    private final Services services;

    ReadinessNeeds(
            NeedGraph graph, Machines machines, List<ReplicaMeter> meters, PlacedNodes group, Services services) {
        this.services = services;
        this.graph = graph;
        this.machines = machines;
        this.meters = meters;
        this.group = group;
    }

    /**
     * Returns the first need of a container that is not met. A process that does not answer has no view of its own, so
     * only needs that nothing could meet count for it.
     */
    Optional<UnmetNeed> unmet(Container container) {
        if (!container.spec().waitsForOthers()) {
            return Optional.empty();
        }
        return container.spec().behaviour().needs().stream()
                .flatMap(need -> unmet(container, need).stream())
                .findFirst();
    }

    private Optional<UnmetNeed> unmet(Container container, String need) {
        if (need.equals(Behaviour.QUORUM)) {
            return group.withoutQuorum(container);
        }
        return absence(need)
                .map(why -> new UnmetNeed(need, why, 0))
                .or(() -> isCutOff(machines, container) ? Optional.of(cutOff(need)) : Optional.empty());
    }

    /** Returns the services and workloads that a deep check of a container asks. */
    List<String> askedBy(Container container) {
        return container.spec().behaviour().needs().stream()
                .filter(need -> !need.equals(Behaviour.QUORUM) && !graph.isQueue(need))
                .toList();
    }

    /** Returns why no container can use a queue, a workload or a service now. */
    private Optional<String> absence(String need) {
        if (graph.isQueue(need)) {
            return services.queue(need).filter(PulledQueue::isBrokerDown).map(queue -> "its broker is down");
        }
        String workload = graph.workloadOf(need).orElseThrow();
        return meters.stream().anyMatch(meter -> meter.workload().equals(workload) && meter.anyServes())
                ? Optional.empty()
                : Optional.of("no replica of " + workload + " serves");
    }

    /** True if a container runs on a machine whose network is cut. */
    static boolean isCutOff(Machines machines, Container container) {
        return container.answers() && !machines.isReachable(container.machine());
    }

    static UnmetNeed cutOff(String what) {
        return new UnmetNeed(what, "its machine is cut off", 0);
    }
}
