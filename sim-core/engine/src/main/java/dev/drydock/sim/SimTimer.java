package dev.drydock.sim;

import dev.drydock.engine.Timer;

/**
 * A timer of one entity that is cheap to set again. {@link Simulation#timer} creates it; its 32 bytes of state remain
 * until the simulation ends, so an entity creates its timers once and reuses them.
 *
 * <p>A timer has one entry in the event list. Setting it to a later instant only records that instant: when the entry
 * comes up early, it is put back at the right place. Cancelling it leaves the entry to be dropped when it comes up.
 * Only setting it to an instant before its entry creates a new entry; the old one is recognised by its sequence number
 * and dropped.
 */
public final class SimTimer implements Timer {
    /** The third word of the timer's entries. */
    final long what;

    final long argument;
    private final Simulation simulation;

    SimTimer(Simulation simulation, long what, long argument) {
        this.simulation = simulation;
        this.what = what;
        this.argument = argument;
    }

    /**
     * Sets the timer to fire once after a delay, replacing any earlier setting. Among the events of one instant it is
     * ordered as an event scheduled now.
     *
     * @param delayNanos at least 0
     *
     * @throws IllegalArgumentException if the delay is negative or reaches beyond the last instant, 2^63 - 1 ns
     */
    @Override
    public void arm(long delayNanos) {
        simulation.arm(this, delayNanos);
    }

    /** Cancels the timer. */
    @Override
    public void cancel() {
        simulation.cancel(this);
    }

    /** Returns when the timer fires; it must be set. */
    public long dueNanos() {
        return simulation.due(this);
    }

    /** True if the timer is set. */
    @Override
    public boolean isArmed() {
        return simulation.isArmed(this);
    }
}
