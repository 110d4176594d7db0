package dev.drydock.sim.orchestration;

/** What probes and health checks do to a container. */
public enum ProbeEvent {
    /** A check of a process that had become ready has failed. */
    FAILED,
    /** Failed checks have made it unready or unhealthy. */
    UNREADY,
    /** It is stopped because of failed checks, to be restarted or replaced. */
    KILLED
}
