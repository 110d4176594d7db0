package dev.drydock.orchestrator.kube.api;

/**
 * An object in a controller's work queue, such as a ReplicaSet (client-go, util/workqueue). Every round in which a pod
 * is refused doubles the delay before the next, even a round that an event caused. Only a round without a refusal
 * resets the delay. Of several planned rounds, the queue keeps the earliest.
 */
public final class WorkItem {
    private static final long FIRST_RETRY_NANOS = 5_000_000L;
    private static final long LAST_RETRY_NANOS = 1_000_000_000_000L;

    /** Requests of this round that wait for the rate limit. */
    int waiting;
    /** True if a pod was refused in this round. */
    boolean refused;
    /** True if it was queued while it was busy. */
    boolean dirty;
    /** End of the last round if it failed, otherwise -1. */
    long failedNanos = -1;
    /** True from then until a pod is admitted or another round ends. */
    boolean stalled;

    private long delayNanos = FIRST_RETRY_NANOS;
    private long dueNanos = -1;

    /** True while its round waits for the rate limit; no other round starts meanwhile. */
    boolean isBusy() {
        return waiting > 0;
    }

    /** Returns true if a round may start now; otherwise it is queued again after the current one. */
    public boolean tryBegin() {
        dirty = isBusy();
        return !dirty;
    }

    /** True if its last round failed, and the next is not due yet. */
    public boolean backsOff(long nowNanos) {
        return failedNanos >= 0 && nowNanos < dueNanos;
    }

    /** Ends a round, and returns the delay of a newly planned one; 0 if there is none. */
    long end(long nowNanos) {
        boolean failed = refused;
        long delay = delayNanos;
        refused = false;
        failedNanos = failed ? nowNanos : -1;
        delayNanos = failed ? Math.min(LAST_RETRY_NANOS, 2 * delay) : FIRST_RETRY_NANOS;
        if (!failed || (nowNanos < dueNanos && dueNanos <= nowNanos + delay)) {
            return 0;
        }
        dueNanos = nowNanos + delay;
        return delay;
    }
}
