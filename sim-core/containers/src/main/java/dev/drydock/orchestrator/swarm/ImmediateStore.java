package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;

/** A store with a single manager that never fails and commits every change after a fixed time. */
public final class ImmediateStore extends Entity implements Store {
    private final Simulation simulation;
    private final long commitNanos;

    /**
     * @param commitNanos time from a change to its effect, at least 0
     */
    public ImmediateStore(Simulation simulation, long commitNanos) {
        super(simulation);
        this.simulation = simulation;
        this.commitNanos = commitNanos;
    }

    @Override
    public void observe(Leadership observer) {
        observer.elected();
    }

    @Override
    public void commit(Runnable whenCommitted) {
        simulation.schedule(this, commitNanos, 0, 0, whenCommitted);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        ((Runnable) payload).run();
    }
}
