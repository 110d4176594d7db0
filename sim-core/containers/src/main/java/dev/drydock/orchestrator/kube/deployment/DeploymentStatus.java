package dev.drydock.orchestrator.kube.deployment;

/**
 * Status of a Deployment's pods, from which the state of its rollout follows (kubernetes/kubernetes,
 * pkg/controller/deployment/util/deployment_util.go).
 *
 * @param replicas all pods that are not terminating
 * @param updated pods of the current revision
 * @param ready pods that are ready
 * @param available pods that have been ready for minReadySeconds
 */
public record DeploymentStatus(int replicas, int updated, int ready, int available) {
    /** A progress deadline of this length or more means none (math.MaxInt32 seconds in the API). */
    private static final long NO_DEADLINE_NANOS = Integer.MAX_VALUE * 1_000_000_000L;

    public static final DeploymentStatus NOTHING = new DeploymentStatus(0, 0, 0, 0);

    /** True if the rollout is complete: all wanted pods are updated and available, and there are no others. */
    public boolean isComplete(int desired) {
        return updated == desired && replicas == desired && available == desired;
    }

    /** True if it has advanced: more new pods, fewer old ones, more ready or available ones. */
    public boolean isProgressSince(DeploymentStatus before) {
        return updated > before.updated
                || replicas - updated < before.replicas - before.updated
                || ready > before.ready
                || available > before.available;
    }

    /** True if a rollout has made no progress for longer than its deadline. */
    public static boolean isTimedOut(long lastProgressNanos, long deadlineNanos, long nowNanos) {
        return deadlineNanos < NO_DEADLINE_NANOS && lastProgressNanos + deadlineNanos < nowNanos;
    }
}
