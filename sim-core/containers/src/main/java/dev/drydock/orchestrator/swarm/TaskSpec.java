package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.orchestrator.swarm.scheduling.TaskGroup;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.SwarmTerms;
import java.util.List;
import java.util.function.Function;

/** The container of a task, its placement rules and its ports. */
record TaskSpec(
        ContainerSpec container,
        List<Constraint> constraints,
        List<String> preferences,
        int maxReplicas,
        HostPorts hostPorts,
        List<String> platforms,
        SwarmTerms.Restart restart,
        SwarmTerms.EndpointMode endpointMode,
        boolean bridged) {

    /** @throws IllegalArgumentException with a message for the user if a constraint is malformed */
    static TaskSpec of(ContainerSpec container, SwarmTerms terms) {
        return of(container, terms, Constraint::parse);
    }

    /**
     * @param read parses a constraint
     */
    static TaskSpec of(ContainerSpec container, SwarmTerms terms, Function<String, Constraint> read) {
        return new TaskSpec(
                container,
                terms.constraints().stream().map(read).toList(),
                terms.spreadOver(),
                terms.maxReplicasPerNode(),
                terms.ports(),
                terms.platforms(),
                terms.restart(),
                terms.endpointMode(),
                terms.bridged());
    }

    /** Returns a copy with another container. */
    TaskSpec running(ContainerSpec other) {
        return new TaskSpec(
                other, constraints, preferences, maxReplicas, hostPorts, platforms, restart, endpointMode, bridged);
    }

    /** True if the other one differs only in its placement. Swarm does not compare ports here. */
    boolean differsInPlacementOnly(TaskSpec other) {
        return container.equals(other.container) && restart.equals(other.restart) && bridged == other.bridged;
    }

    TaskGroup group(String service, long version) {
        return new TaskGroup(
                service, version, container.requests(), constraints, preferences, maxReplicas, hostPorts, platforms);
    }
}
