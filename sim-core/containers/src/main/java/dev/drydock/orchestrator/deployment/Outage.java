package dev.drydock.orchestrator.deployment;

/** Why a replica does not answer requests, or is not routed to. */
enum Outage {
    NOT_LISTENING,
    STOPPED,
    /** It was ended without a stop signal, and so could not leave its registry. */
    KILLED,
    /** It was stopped because it failed a liveness probe or a health check. */
    RESTARTED_BY_PROBE,
    /** The same, while it was throttled. */
    THROTTLED_RESTARTED_BY_PROBE,
    /** The same, while its machine had too few cores. */
    CORES_SHARED_RESTARTED_BY_PROBE,
    OUT_OF_MEMORY,
    EXITED,
    HANGS,
    MACHINE_DOWN,
    CUT_OFF,
    /** Its probes timed out or were rejected in the queue of its server. */
    PROBES_QUEUED,
    /** The same, because it was throttled. */
    PROBES_THROTTLED,
    /** The same, because its machine had too few cores. */
    PROBES_CORES_SHARED,
    /** Its probes failed, or it was restarted for that, during one of its pauses. */
    PROBES_PAUSED,
    /** Its probes failed because something that it needs is missing. */
    NEED_UNMET,
    /** No replica has been ready so far. */
    NOT_STARTED;

    /** Returns the outage of a replica that is stopped because its checks have failed for this reason. */
    Outage restarted() {
        return switch (this) {
            case PROBES_QUEUED -> RESTARTED_BY_PROBE;
            case PROBES_THROTTLED -> THROTTLED_RESTARTED_BY_PROBE;
            case PROBES_CORES_SHARED -> CORES_SHARED_RESTARTED_BY_PROBE;
            default -> this;
        };
    }
}
