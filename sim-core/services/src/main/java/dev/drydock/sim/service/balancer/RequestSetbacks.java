package dev.drydock.sim.service.balancer;

import dev.drydock.sim.service.cause.Circumstance;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.Trail;

/** What has gone wrong for one request. Most requests never need it. The object is reused with its request. */
final class RequestSetbacks {
    /** The number of retries and hedges for each blame. */
    final Trail repetitions = new Trail();

    /** Why its last attempt failed, or its caller refused it; null if neither has happened. */
    RequestBlame blame;

    /** True if its deadline has settled the blame. */
    boolean expired;

    /** Why it was not retried; null for no particular reason. */
    Circumstance unretried;

    /** The server of the attempt that failed last, and when that was. */
    int failedServer;

    long failedAt;

    /** When its first attempt was sent. */
    long firstSent;

    /** When its last attempt other than a hedge was sent. */
    long trySent;

    /** Time between its failed attempts and their retries. */
    long backoff;

    /** Work of its first attempt. */
    long firstWork;

    /** Starts to follow a request, of which at most one attempt has been sent, at this time. */
    void begin(long sent, long work) {
        repetitions.clear();
        blame = null;
        expired = false;
        unretried = null;
        failedServer = -1;
        failedAt = sent;
        firstSent = sent;
        trySent = sent;
        backoff = 0;
        firstWork = work;
    }
}
