package dev.drydock.orchestrator.swarm.scheduling;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.HostPorts;
import java.util.List;

/**
 * Scheduling properties shared by all tasks of one version of a service.
 *
 * @param version of the specification
 * @param reservations resources reserved for each task; Swarm does not reserve disk space
 * @param preferences labels to spread over, in order, such as {@code node.labels.zone}; preferences other than labels
 *     are ignored
 * @param maxReplicas limit per node; 0 for none
 * @param hostPorts published in host mode, on every address of the node
 * @param platforms such as {@code linux/amd64}; empty for any
 */
public record TaskGroup(
        String service,
        long version,
        Resources reservations,
        List<Constraint> constraints,
        List<String> preferences,
        int maxReplicas,
        HostPorts hostPorts,
        List<String> platforms) {
    public TaskGroup {
        constraints = List.copyOf(constraints);
        preferences = List.copyOf(preferences);
        hostPorts = hostPorts.onEveryAddress();
        platforms = List.copyOf(platforms);
    }
}
