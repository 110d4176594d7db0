package dev.drydock.orchestrator.swarm.scheduling;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.HostPorts;
import java.util.List;

/** Builds a {@link TaskGroup}, which has no restrictions unless they are added. */
public final class Tasks {
    private final String service;
    private final long version;
    private Resources reservations = Resources.NONE;
    private List<Constraint> constraints = List.of();
    private List<String> preferences = List.of();
    private int maxReplicas;
    private HostPorts hostPorts = HostPorts.NONE;
    private List<String> platforms = List.of();

    public Tasks(String service, long version) {
        this.service = service;
        this.version = version;
    }

    public Tasks reserving(Resources what) {
        reservations = what;
        return this;
    }

    public Tasks constrained(String... texts) {
        constraints = List.of(texts).stream().map(Constraint::parse).toList();
        return this;
    }

    public Tasks spread(String... over) {
        preferences = List.of(over);
        return this;
    }

    public Tasks atMost(int onOneNode) {
        maxReplicas = onOneNode;
        return this;
    }

    public Tasks publishing(Integer... ports) {
        return publishing(HostPorts.tcp(List.of(ports)));
    }

    public Tasks publishing(HostPorts ports) {
        hostPorts = ports;
        return this;
    }

    public Tasks on(String... oneOfThese) {
        platforms = List.of(oneOfThese);
        return this;
    }

    public TaskGroup group() {
        return new TaskGroup(
                service, version, reservations, constraints, preferences, maxReplicas, hostPorts, platforms);
    }
}
