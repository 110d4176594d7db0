package dev.drydock.sim.service.queue.cause;

/** Times of one trial that its causes quote, in nanoseconds. */
public final class Durations {
    private long longestFreeze;
    private long handled;
    private double handlers;
    private double calls;
    private long longestHandler;
    private long longestPoll;
    private int longestBatch;
    private long grace;

    /** Adds a handler that succeeded, and the part of its time in which it waited for calls. */
    public void handled(long nanos, long inCalls) {
        handled++;
        handlers += (double) nanos;
        calls += (double) inCalls;
        longestHandler = Math.max(longestHandler, nanos);
    }

    /** Adds a poll of this number of messages that took too long. */
    public void overran(long nanos, int messages) {
        if (nanos > longestPoll) {
            longestPoll = nanos;
            longestBatch = messages;
        }
    }

    /** Notes for how long a consumer was frozen or cut off. */
    public void froze(long nanos) {
        longestFreeze = Math.max(longestFreeze, nanos);
    }

    /** Returns the longest such time. */
    public long longestFreeze() {
        return longestFreeze;
    }

    /** Notes the grace period after which a consumer was killed. */
    public void killedAfter(long nanos) {
        grace = nanos;
    }

    double meanHandler(double ifUnknown) {
        return handled == 0 ? ifUnknown : handlers / (double) handled;
    }

    boolean isMostlyCalls() {
        return 2 * calls > handlers;
    }

    long grace() {
        return grace;
    }

    public long longestHandler() {
        return longestHandler;
    }

    /** Returns the number of messages of the longest poll. */
    public int longestBatch() {
        return longestBatch;
    }
}
