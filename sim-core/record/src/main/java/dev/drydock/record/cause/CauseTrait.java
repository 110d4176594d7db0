package dev.drydock.record.cause;

/** What the rules of an answer need to know about a cause. A cause has the traits of all the kinds that it consists of. */
public enum CauseTrait {
    /** The work that was asked for, as opposed to a wait. */
    WORK,
    /** Time that is lost to a CPU limit, or to other threads on the machine. */
    LACK_OF_CPU,
    /** A wait in a called group; in runs of version 0.4, a fault or a pause of a called service. */
    CALLEE_FAULT,
    /** A partition or a queue has no working consumer. */
    PAUSE,
    /** A wait in a balancer, for room at a server or for a connection to it. */
    IN_BALANCER,
    /** Includes Drydock's own delay. */
    OWN_DELAY,
    /** An autoscaler could relieve it by adding replicas. */
    NEEDS_REPLICAS,
    /** Keeps an autoscaler from adding replicas that are needed. */
    SHORTAGE,
    /** Outlasts the trouble that began it, so that even a small share of the time is a surprise. */
    AFTERMATH,
    /** Retries keep up an overload that the load alone would not cause. */
    STORM
}
