package dev.drydock.sim.registry.ensemble;

import dev.drydock.engine.server.Condition;

/** Keeps one server registered. */
public interface Registrant {

    /**
     * Called when the server's process has started.
     *
     * @param listed true at time 0, when it has the {@linkplain Catalog#FIRST_SESSION first session} already
     */
    void start(boolean listed);

    /** Called when the process has ended without a word. */
    void stop();

    /** Deregisters the server. */
    void leave();

    /** Called when the server's faults have changed. */
    default void became(Condition condition) {}
}
