package dev.drydock.orchestrator.swarm;

/**
 * Observed and desired states of a task; a task only moves forward in this order (swarmkit, {@code api/types.proto}).
 */
public enum TaskState {
    NEW,
    PENDING,
    ASSIGNED,
    ACCEPTED,
    PREPARING,
    READY,
    STARTING,
    RUNNING,
    COMPLETE,
    SHUTDOWN,
    FAILED,
    REJECTED,
    /** Desired state only: the task is to be stopped and deleted. */
    REMOVE,
    /** Its node has been down for so long that its state is unknown. */
    ORPHANED;

    boolean isAfter(TaskState other) {
        return compareTo(other) > 0;
    }

    boolean isBefore(TaskState other) {
        return compareTo(other) < 0;
    }
}
