package dev.drydock.orchestrator.swarm;

import dev.drydock.protocol.Described;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.OrchestratorProvider;

/** Provides {@code swarm}. */
public final class SwarmProvider extends Described<SwarmSpec> implements OrchestratorProvider<SwarmSpec> {
    public SwarmProvider() {
        super(
                "swarm",
                "Docker Swarm: spreads tasks, replaces them after missed heartbeats, updates slot by slot",
                "moby/swarmkit at 3e72cb64: manager/scheduler, manager/orchestrator, manager/dispatcher",
                SwarmSpec.DEFAULTS);
    }

    @Override
    public OrchestratorFactory create(SwarmSpec options) {
        return new SwarmFactory(options);
    }
}
