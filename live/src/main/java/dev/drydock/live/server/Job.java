package dev.drydock.live.server;

import dev.drydock.live.http.Exchange;

/** A request at a server, or the cost of a probe, which has no client. */
final class Job {
    /** Null for the cost of a probe. */
    final Exchange exchange;

    final long arrived;
    /** When the server first looked at it, which a pause delays. */
    long read;

    final int priority;
    final long deadline;
    /** True if the client wants to know when work on it begins. */
    final boolean tellsBegin;
    /** All of its work, in nanoseconds of a core of speed 1. */
    final double size;
    /** Remaining work, in nanoseconds of a core of speed 1. */
    double work;
    /** Number of requests at the server when this one had arrived, including it. */
    int beside;

    /** True for a health check. */
    boolean check;

    /** The identifier under which its caller can report it as replaced; 0 if it has none. */
    long hedgeId;

    /** True if its caller has taken the answer to another attempt. */
    boolean replaced;

    /** Null if it makes none. */
    JobCalls calls;

    /** How long its work took, without its calls. */
    long worked;

    /** The work that a core could have done in that time at the planned speeds. */
    double offered;

    /** How long it has had a core, once it has left that, less {@link #wasted}. */
    long spent;

    /** The time on a core that was counted as wasted while it still had the core. */
    long wasted;

    long begun;
    long waited;
    State state = State.WAITING;

    /** The state of a job. */
    enum State {
        WAITING,
        IN_SERVICE,
        /** Waits for its calls, and keeps its core. */
        CALLING,
        /** Waits for its calls, and no longer counts as at the server. */
        AWAY,
        /** Arrived during a pause, which has not ended. */
        UNREAD,
        /** Accepted and never answered. */
        HELD,
        GONE
    }

    private final boolean cost;

    /** Creates a job for a request. */
    Job(Exchange exchange, double work, int priority, long deadline, boolean tellsBegin, long arrived) {
        this(false, exchange, work, priority, deadline, tellsBegin, arrived);
    }

    private Job(
            boolean cost,
            Exchange exchange,
            double work,
            int priority,
            long deadline,
            boolean tellsBegin,
            long arrived) {
        this.cost = cost;
        this.exchange = exchange;
        this.size = work;
        this.work = work;
        this.priority = priority;
        this.deadline = deadline;
        this.tellsBegin = tellsBegin;
        this.arrived = arrived;
        this.read = arrived;
    }

    /** Creates a job for the cost of a probe. */
    static Job cost(double work, long arrived) {
        return new Job(true, null, work, 0, Long.MAX_VALUE, false, arrived);
    }

    /** For a job without an answer: true if it will never get one. */
    boolean isLost() {
        return state == State.HELD || state == State.GONE;
    }

    boolean isCost() {
        return cost;
    }
}
