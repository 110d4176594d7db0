package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Phase;
import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Readiness;
import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Sample;
import java.util.ArrayList;
import java.util.List;

/**
 * The pods of an autoscaler grouped by the usability of their metrics (kubernetes/kubernetes,
 * pkg/controller/podautoscaler, groupPods). Failed and terminating pods are in none of the groups.
 *
 * @param ready pods whose metrics count
 * @param ignored pending pods; for processor use also pods that may still be starting up
 * @param missing pods without metrics
 */
public record PodGroups(List<PodMetrics> ready, List<PodMetrics> ignored, List<PodMetrics> missing) {
    public PodGroups {
        ready = List.copyOf(ready);
        ignored = List.copyOf(ignored);
        missing = List.copyOf(missing);
    }

    /**
     * Determines which metrics of starting pods are ignored.
     *
     * @param cpuInitialisationNanos time after the start of a pod in which a sample only counts if the pod was ready
     *     throughout
     * @param initialReadinessDelayNanos a pod that has been unready since less than this time after its start was never
     *     ready
     */
    public record Starting(long cpuInitialisationNanos, long initialReadinessDelayNanos) {
        private static final long SECOND = 1_000_000_000L;

        /** Defaults of kube-controller-manager: 5 min and 30 s. */
        public static final Starting DEFAULT = new Starting(300 * SECOND, 30 * SECOND);
    }

    /** Groups pods, for processor use or another metric. */
    public static PodGroups of(List<PodMetrics> pods, boolean cpu, Starting starting, long nowNanos) {
        List<PodMetrics> ready = new ArrayList<>();
        List<PodMetrics> ignored = new ArrayList<>();
        List<PodMetrics> missing = new ArrayList<>();
        for (PodMetrics pod : pods) {
            if (pod.ending() || pod.phase() == Phase.FAILED) {
                continue;
            }
            if (pod.phase() == Phase.PENDING) {
                ignored.add(pod);
            } else if (pod.sample().isEmpty()) {
                missing.add(pod);
            } else if (cpu && mayBeStarting(pod, starting, nowNanos)) {
                ignored.add(pod);
            } else {
                ready.add(pod);
            }
        }
        return new PodGroups(ready, ignored, missing);
    }

    private static boolean mayBeStarting(PodMetrics pod, Starting starting, long nowNanos) {
        if (pod.ready().isEmpty() || pod.started().isEmpty()) {
            return true;
        }
        Readiness readiness = pod.ready().get();
        long started = pod.started().get();
        if (started + starting.cpuInitialisationNanos() > nowNanos) {
            Sample sample = pod.sample().orElseThrow();
            return !readiness.ready() || sample.timeNanos() < readiness.sinceNanos() + sample.windowNanos();
        }
        return !readiness.ready() && started + starting.initialReadinessDelayNanos() > readiness.sinceNanos();
    }
}
