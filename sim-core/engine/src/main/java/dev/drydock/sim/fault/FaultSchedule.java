package dev.drydock.sim.fault;

import dev.drydock.engine.World;

/**
 * The faults of a run and their times. The schedule is the same for a simulated and a live run; only the means differ.
 *
 * @param <M> the means by which faults are caused
 */
public interface FaultSchedule<M> {

    /** Schedules the faults of a run that starts at time 0 of its world. Called once, before any event. */
    void start(World world, M means, FaultObserver observer);

    /** Ends at once all faults that would have ended later; permanent ones stay. */
    void heal();
}
