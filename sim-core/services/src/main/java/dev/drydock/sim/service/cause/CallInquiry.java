package dev.drydock.sim.service.cause;

import dev.drydock.sim.service.server.Job;

/** Tells what became of the calls that jobs made to other services. */
public interface CallInquiry {
    /** Adds the time that a job has spent on its calls, and returns it; 0 if it has made none. */
    long follow(Job job, Trail into);

    /** Returns true if a job is waiting for the answers of its calls. */
    boolean keepsWaiting(Job job);

    /** Returns why the call failed that is just failing a job. */
    RequestBlame blame();
}
