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

    /** Returns tasks without any restriction. */
    public static TaskGroup of(String service, long version) {
        return new TaskGroup(service, version, Resources.NONE, List.of(), List.of(), 0, HostPorts.NONE, List.of());
    }

    public TaskGroup reserving(Resources what) {
        return new TaskGroup(service, version, what, constraints, preferences, maxReplicas, hostPorts, platforms);
    }

    /**
     * Returns a copy restricted by these constraints.
     *
     * @throws IllegalArgumentException with a message for the user if one is malformed
     */
    public TaskGroup constrained(String... texts) {
        List<Constraint> read = List.of(texts).stream().map(Constraint::parse).toList();
        return new TaskGroup(service, version, reservations, read, preferences, maxReplicas, hostPorts, platforms);
    }

    public TaskGroup spread(String... over) {
        List<String> by = List.of(over);
        return new TaskGroup(service, version, reservations, constraints, by, maxReplicas, hostPorts, platforms);
    }

    public TaskGroup atMost(int onOneNode) {
        return new TaskGroup(service, version, reservations, constraints, preferences, onOneNode, hostPorts, platforms);
    }

    /** Returns a copy that publishes TCP ports in host mode. */
    public TaskGroup publishing(Integer... ports) {
        return publishing(HostPorts.tcp(List.of(ports)));
    }

    public TaskGroup publishing(HostPorts host) {
        return new TaskGroup(service, version, reservations, constraints, preferences, maxReplicas, host, platforms);
    }

    public TaskGroup on(String... oneOfThese) {
        List<String> any = List.of(oneOfThese);
        return new TaskGroup(service, version, reservations, constraints, preferences, maxReplicas, hostPorts, any);
    }
}
