package dev.drydock.orchestrator.swarm;

/**
 * Persists the changes of the managers: in their Raft group, or in something simpler. Changes take effect in the order
 * in which they were requested, and only once they are committed.
 */
public interface Store {

    /** Sets the observer of the leadership; if there is a leader, it is notified at once. */
    void observe(Leadership observer);

    /**
     * Commits a change; it is lost if the leader that requests it is deposed before.
     *
     * @param whenCommitted makes the change
     */
    void commit(Runnable whenCommitted);

    /** Receives changes of the leadership. */
    interface Leadership {

        /** A manager has become leader. */
        void elected();

        /** The leader was deposed, and there is no new one yet. */
        void deposed();
    }
}
