package dev.drydock.sim.service.connection;

import dev.drydock.sim.service.server.Job;

/** An attempt that waits in a pool. The object is reused with the row of its job. */
final class Exchange extends Chain.Link<Exchange> {
    final Job job;
    /** The pool in which it waits; null if it does not. */
    Pool pool;
    /** The HTTP/1.1 connection that is being opened for it; null if there is none. */
    Connection opening;
    /** When an attempt in this row last got a connection for which it had waited. */
    long connectedAt;

    Exchange(Job job) {
        this.job = job;
    }
}
