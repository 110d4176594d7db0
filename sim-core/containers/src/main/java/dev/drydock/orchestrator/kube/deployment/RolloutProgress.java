package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Tracks the progress of Deployments' rollouts (kubernetes/kubernetes, pkg/controller/deployment/progress.go): the
 * condition Progressing. A rollout that exceeds its deadline is reported as failed, but continues.
 */
final class RolloutProgress {
    private static final long SECOND = 1_000_000_000L;

    private final ApiServer api;
    private final Course course;
    private final ObjLongConsumer<Workload> enqueueAfter;
    private final Map<String, Condition> conditions = new LinkedHashMap<>();

    /** The condition of one Deployment. */
    private static final class Condition {
        private DeploymentStatus status = DeploymentStatus.NOTHING;
        private int revision;
        private long lastNanos;
        private boolean over;
        private boolean timedOut;
    }

    RolloutProgress(ApiServer api, Course course, ObjLongConsumer<Workload> enqueueAfter) {
        this.api = api;
        this.course = course;
        this.enqueueAfter = enqueueAfter;
    }

    /** Records the creation of a ReplicaSet for the current revision, which counts as progress. */
    void made(Workload workload) {
        begin(condition(workload), workload);
    }

    private Condition condition(Workload workload) {
        return conditions.computeIfAbsent(workload.name(), name -> new Condition());
    }

    private void begin(Condition condition, Workload workload) {
        condition.revision = workload.revision();
        condition.lastNanos = api.now();
        condition.over = false;
        condition.timedOut = false;
        checkAgain(workload);
    }

    private void checkAgain(Workload workload) {
        // One second after the deadline, as requeueStuckDeployment does.
        long deadline = workload.terms().progressDeadlineNanos();
        if (deadline < Integer.MAX_VALUE * SECOND) {
            enqueueAfter.accept(workload, deadline + SECOND);
        }
    }

    /** Updates the condition from the status of a Deployment. */
    void check(Workload workload, DeploymentStatus status) {
        Condition condition = condition(workload);
        if (condition.revision != workload.revision()) {
            begin(condition, workload);
        }
        if (status.isComplete(workload.replicas())) {
            if (!condition.over) {
                condition.over = true;
                condition.timedOut = false;
                api.complete(workload);
            }
        } else if (status.isProgressSince(condition.status) && !condition.over) {
            condition.lastNanos = api.now();
            condition.timedOut = false;
            checkAgain(workload);
        } else if (!condition.over && !condition.timedOut && isLate(condition, workload)) {
            condition.timedOut = true;
            course.remark(
                    workload.name(),
                    "ProgressDeadlineExceeded: " + status.updated() + " of " + workload.replicas()
                            + " replicas are new, " + status.available() + " are available");
            api.rollout(workload, RolloutStatus.DEADLINE_EXCEEDED);
        }
        condition.status = status;
    }

    private boolean isLate(Condition condition, Workload workload) {
        long deadline = workload.terms().progressDeadlineNanos();
        return DeploymentStatus.isTimedOut(condition.lastNanos, deadline, api.now());
    }
}
