package dev.drydock.engine;

import dev.drydock.protocol.balance.Randomness;

/**
 * The environment of an engine component: the simulator, a live process, or a test. It runs everything on a single
 * thread.
 */
public interface World {

    /** Returns the time in nanoseconds from an arbitrary origin; only differences are meaningful. */
    long now();

    /** Creates a timer that is not running. It can be started any number of times. */
    Timer timer(Runnable action);

    /** Starts a timer of this world for a time, or at once if that has passed. Timers for the same time fire in this order. */
    default void armAt(Timer timer, long time) {
        timer.arm(Math.max(0, time - now()));
    }

    /** Returns the random stream of this name, always the same one for the same name. */
    Randomness stream(String name);
}
