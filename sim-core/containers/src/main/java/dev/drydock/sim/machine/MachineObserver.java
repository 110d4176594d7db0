package dev.drydock.sim.machine;

/**
 * Is notified at once of what physically happens to machines. Orchestrators are not: they notice missing heartbeats.
 */
public interface MachineObserver {

    /** The machine has lost power, and everything on it is gone. */
    default void crashed(int machine) {}

    /** The machine is up again, with nothing running on it. */
    default void restored(int machine) {}

    /** The machine's network was cut or restored; containers on it keep running. */
    default void cut(int machine, boolean off) {}
}
