package dev.drydock.orchestrator.kube.autoscaling;

import java.util.Optional;

/**
 * A pod as the autoscaler sees it.
 *
 * @param ending true if it has been deleted
 * @param started time at which a kubelet accepted it; empty before
 * @param ready its readiness; empty until the kubelet reports it
 * @param sample its last measurement, if any
 * @param request its request of the resource; 0 if the metric is not a resource or nothing is requested
 */
public record PodMetrics(
        boolean ending,
        Phase phase,
        Optional<Long> started,
        Optional<Readiness> ready,
        Optional<Sample> sample,
        long request) {

    /** Phase of the pod. */
    public enum Phase {
        PENDING,
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** The condition Ready, and the time of its last change. */
    public record Readiness(boolean ready, long sinceNanos) {}

    /**
     * A measurement.
     *
     * @param value thousandths of a core, bytes, or thousandths of the metric's unit
     * @param windowNanos duration of the measurement, which ended at {@code timeNanos}
     */
    public record Sample(long value, long timeNanos, long windowNanos) {}
}
