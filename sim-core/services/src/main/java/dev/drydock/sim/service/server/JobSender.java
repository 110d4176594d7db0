package dev.drydock.sim.service.server;

import dev.drydock.protocol.balance.Ended;

/** Sends jobs to servers, and is notified of their outcomes. */
public interface JobSender {

    /** A server has started to work on a job that is still needed. */
    void begun(Job job);

    /** A job has left its server; the answer is still in transit. */
    void left(Job job, Ended ended);

    /** A job that is still needed will never be answered. Only a sender inside the server's own process can know that. */
    default void lost(Job job) {}

    /** A job that is still needed will not succeed; called before it leaves or is lost. */
    default void met(Job job, Mishap mishap) {}

    /** A job that was no longer needed has ended. */
    void abandoned(Job job);

    /**
     * Reads what it will need when a job has left, only to load that into the processor's cache.
     *
     * @return any number that depends on what was read
     */
    default long prefetch(Job job) {
        return 0;
    }
}
