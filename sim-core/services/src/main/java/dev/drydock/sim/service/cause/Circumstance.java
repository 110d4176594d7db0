package dev.drydock.sim.service.cause;

/** What else was true when something was blamed. A cause names the circumstances of most of its cases. */
public enum Circumstance {
    // Why a server that does not work still got the attempt.
    ONLY_SERVER,
    /** All servers had the same fault, and still answered some attempts. */
    ALL_ALIKE,
    UNWATCHED,
    /** Its machine was dead, and a gRPC client still had a connection to it. */
    STILL_CONNECTED,
    /** It was frozen, which only the pings of a gRPC client could have shown. */
    FROZEN_AND_CONNECTED,
    PANIC,
    /** An active check would notice, but has not yet. */
    NOT_YET_CHECKED,
    /** The rules of health do not notice, or not for good. */
    DEEMED_HEALTHY,
    /** The registry will notice in its usual time. */
    REGISTERED,
    /** That time is over, but a new leader has renewed the registration. */
    RENEWED,
    /** That time is over, and the registry has no leader, or the balancer has not heard of it. */
    OVERDUE,

    // Why retries did not help.
    SAME_SERVER,
    NO_BUDGET,
    TOO_MANY_RETRIES,
    NO_TIME_TO_RETRY,
    NOT_RETRIED
}
