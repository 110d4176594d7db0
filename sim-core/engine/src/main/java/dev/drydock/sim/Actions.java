package dev.drydock.sim;

import java.util.ArrayList;
import java.util.List;

/** Runs the actions of timers that belong to no entity. */
final class Actions extends Entity {
    private final Simulation simulation;
    private final List<Runnable> actions = new ArrayList<>();

    Actions(Simulation simulation) {
        super(simulation);
        this.simulation = simulation;
    }

    /** Returns a timer, not set, that runs this action. */
    SimTimer timer(Runnable action) {
        actions.add(action);
        return simulation.timer(this, 0, actions.size() - 1);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        actions.get((int) argument).run();
    }
}
