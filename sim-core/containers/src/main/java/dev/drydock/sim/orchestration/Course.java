package dev.drydock.sim.orchestration;

import dev.drydock.record.Cause;
import java.util.Optional;

/** Receives events of orchestration, for timelines, tables and measures. */
public interface Course {

    /** Ignores all events. */
    Course SILENT = new Course() {};

    /** An event for the timeline. */
    default void remark(String workload, String text) {}

    /** Probes or health checks have affected a container of a workload. */
    default void probed(String workload, ProbeEvent event) {}

    /** Requests for the pods of a workload wait this much longer for their controller's rate limit. */
    default void rateLimited(String workload, long nanos) {}

    /** A controller starts to back off, because a pod was refused. */
    default void backsOff(String workload) {}

    /** A controller has created a pod that was refused before, after backing off for this time. */
    default void backedOff(String workload, long nanos) {}

    /**
     * A back-off has ended after this time.
     *
     * @param delayedPod true if it ran its full length, and the pod was then created
     */
    default void backedOff(String workload, long nanos, boolean delayedPod) {
        if (delayedPod) {
            backedOff(workload, nanos);
        }
    }

    /** The wanted number of replicas of some workload may have changed. Without this call, measures notice it at their next poll. */
    default void wantedChanged() {}

    /** An autoscaler has added this number of replicas, or removed some if it is negative. */
    default void autoscaled(String workload, int replicas, Cause why) {}

    /** An autoscaler has evaluated its metrics; the obstacle is what kept it from the number of replicas that they call for. */
    default void evaluated(String workload, Optional<Cause> obstacle) {}

    /** The orchestrator's view of a machine has changed: down, up, drained or active. */
    default void machine(int machine, String text) {}

    /** True if decisions are recorded; computing them in full takes time. */
    default boolean wantsDecisions() {
        return false;
    }

    /** A replica was placed, or could not be placed. */
    default void decided(Decision decision) {}

    /** A Deployment has given the ReplicaSet of a revision, from 1, another size. */
    default void resized(String workload, int revision, int replicas) {}

    /** The status of an update or rollback of a workload has changed. */
    default void rollout(String workload, RolloutStatus status) {}
}
