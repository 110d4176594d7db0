package dev.drydock.engine;

/** Applies faults to something, in a simulated or a live run. */
public interface FaultMeans {

    /**
     * Ends faults and begins another at the same instant. Means that take time must leave no gap, in which a victim of both
     * would work.
     */
    default void replace(Runnable ending, Runnable beginning) {
        ending.run();
        beginning.run();
    }
}
