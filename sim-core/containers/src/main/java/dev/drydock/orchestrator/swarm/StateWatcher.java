package dev.drydock.orchestrator.swarm;

/** Receives the changes that a commit made in the store. */
interface StateWatcher {
    default void created(SwarmTask task) {}

    default void updated(SwarmTask task) {}

    default void deleted(SwarmTask task) {}

    default void changed(SwarmNode node) {}

    default void changed(SwarmService service) {}

    /** Called after all changes of a commit. */
    default void committed() {}
}
