package dev.drydock.sim.orchestration;

/** Status of the last update of a workload. */
public enum RolloutStatus {
    /** There has been none. */
    NONE,
    UPDATING,
    COMPLETED,
    /** Stopped after failures, with part of the replicas updated. */
    PAUSED,
    ROLLBACK_STARTED,
    ROLLBACK_COMPLETED,
    ROLLBACK_PAUSED,
    /** No progress within the deadline (Kubernetes); it may still continue. */
    DEADLINE_EXCEEDED;

    /** True if an update or a rollback is in progress. */
    public boolean isUnderWay() {
        return this == UPDATING || this == ROLLBACK_STARTED;
    }

    /** Returns the status once all replicas are as wanted. */
    public RolloutStatus completed() {
        return switch (this) {
            case UPDATING, DEADLINE_EXCEEDED -> COMPLETED;
            case ROLLBACK_STARTED -> ROLLBACK_COMPLETED;
            case NONE, COMPLETED, PAUSED, ROLLBACK_COMPLETED, ROLLBACK_PAUSED -> this;
        };
    }
}
