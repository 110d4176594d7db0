package dev.drydock.sim.service.server;

import java.util.List;

/** Jobs in some order; a job is in at most one queue. */
abstract class OrderedJobs {

    abstract void add(Job job);

    /** Removes and returns the next job; there must be one. */
    abstract Job take();

    abstract void remove(Job job);

    abstract int size();

    /** Moves all jobs to the end of a list. */
    abstract void drainTo(List<Job> all);
}
