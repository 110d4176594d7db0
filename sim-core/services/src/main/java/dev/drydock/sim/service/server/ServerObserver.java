package dev.drydock.sim.service.server;

import dev.drydock.protocol.balance.Ended;

/** Observes the jobs at the servers of a service. */
public interface ServerObserver {

    /** There is a new server, which has not started. */
    void opened(SimServer server);

    /** The speed or the condition of a server has changed. */
    default void changed(SimServer server) {}

    /** A server has started, without any jobs. */
    void cameUp(SimServer server);

    /** A new process has taken the place of one that went down. */
    default void restarted(SimServer server) {}

    /** A server has accepted a job. */
    void took(SimServer server, Job job);

    /** A job has left a server; its sender has not been notified yet. */
    void letGo(SimServer server);

    /** A job's own work is done, and it calls other services. */
    default void calls(SimServer server, Job job) {}

    /** A server is about to answer a job, and may add a report. */
    void answers(SimServer server, Job job, Ended ended);
}
