package dev.drydock.sim.service.cause;

/** The things on which a request spends time, other than the slowness of a server. */
public enum TimeUse {
    WORK,
    /** Work beyond the mean, of the leg that a fan-out waited for. */
    SLOWEST_LEG,
    /** Waiting for a core, or sharing it. */
    QUEUE,
    NETWORK,
    /** The way between zones, beyond that within one. */
    ZONES,
    CONNECTION,
    /** Waiting in a balancer for a server with room. */
    MAXCONN,
    /** Waiting for a queue to take a message, or to handle it. */
    BROKER,
    /** Before the first attempt. */
    CALLER,
    /** While the server that made the request was frozen or cut off. */
    SENDER,
    /** While a server could not make its calls or hear their answers. */
    CUT_OFF,
    FAILED_ATTEMPTS,
    BACKOFF,
    /** Between the operations of a call to the group. */
    GROUP_BACKOFF,
    /** The same while the calling server was frozen or cut off. */
    GROUP_SENDER,
    /** Before the hedge that was answered. */
    HEDGE_DELAY
}
