package dev.drydock.orchestrator.compose;

import dev.drydock.protocol.Described;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.OrchestratorProvider;

/** Provides {@code compose}. */
public final class ComposeProvider extends Described<ComposeOptions> implements OrchestratorProvider<ComposeOptions> {
    public ComposeProvider() {
        super(
                "compose",
                "Docker Compose: one machine, services started in dependency order",
                "docker/compose: pkg/compose",
                ComposeOptions.DEFAULT);
    }

    @Override
    public OrchestratorFactory create(ComposeOptions options) {
        return OrchestratorFactory.of(name(), (world, workloads) -> new Compose(world, workloads, options));
    }
}
