package dev.drydock.orchestrator.deployment;

/** Why a replica does not answer requests, or is not routed to. */
enum Outage {
    NOT_LISTENING,
    STOPPED,
    /** It was stopped because it failed a liveness probe or a health check. */
    RESTARTED_BY_PROBE,
    OUT_OF_MEMORY,
    EXITED,
    HANGS,
    MACHINE_DOWN,
    CUT_OFF,
    /** Its probes timed out or were rejected in the queue of its server. */
    PROBES_QUEUED,
    /** Its probes failed because something that it needs is missing. */
    NEED_UNMET,
    /** No replica has been ready so far. */
    NOT_STARTED
}
