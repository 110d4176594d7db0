package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.autoscaling.Recommendations.Windows;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import java.util.List;

/**
 * Turns a recommended number of replicas into the final one: stabilises it, and limits it by the autoscaler's rates and
 * bounds (kubernetes/kubernetes, pkg/controller/podautoscaler/horizontal.go).
 *
 * <p>An autoscaler without a behavior may at once scale up to twice its replicas, or to 4, and is only stabilised when
 * it scales down (normalizeDesiredReplicas, convertDesiredReplicasWithRules).
 */
public final class Normalisation {
    static final String UP_LIMIT = "ScaleUpLimit";
    static final String DOWN_LIMIT = "ScaleDownLimit";

    private final Autoscaler autoscaler;
    private final Recommendations recommendations = new Recommendations();
    private final ScaleEvents events = new ScaleEvents();

    /** The final number of replicas, and Kubernetes' name for what limited it. */
    public record Outcome(int replicas, String condition) {}

    /** Creates the normalisation of an autoscaler; the current number of replicas is its first recommendation. */
    public Normalisation(Autoscaler autoscaler, int replicas, long nowNanos) {
        this(autoscaler);
        recommendations.add(replicas, nowNanos);
    }

    /** Creates the normalisation of an autoscaler without any recommendation. */
    Normalisation(Autoscaler autoscaler) {
        this.autoscaler = autoscaler;
    }

    /** Records a recommendation and returns the final number. */
    public Outcome normalise(int current, int recommended, long nowNanos) {
        long down = autoscaler.down().stabilisationNanos();
        if (!autoscaler.behaves()) {
            // Uses the highest of the window for scaling down, in whichever direction the recommendation points.
            int steady = recommendations.stabilise(recommended, Integer.MAX_VALUE, new Windows(0, down), nowNanos);
            return withoutBehaviour(current, steady);
        }
        Windows windows = new Windows(autoscaler.up().stabilisationNanos(), down);
        return withBehaviour(current, recommendations.stabilise(recommended, current, windows, nowNanos), nowNanos);
    }

    /** Records that the workload was scaled. */
    public void scaled(int from, int to, long nowNanos) {
        long longest = 0;
        for (var rules : List.of(autoscaler.up(), autoscaler.down())) {
            for (var policy : rules.policies()) {
                longest = Math.max(longest, policy.periodNanos());
            }
        }
        events.forget(nowNanos - longest);
        if (to > from) {
            events.added(to - from, nowNanos);
        } else if (to < from) {
            events.removed(from - to, nowNanos);
        }
    }

    /** Returns recent changes of the scale. */
    public ScaleEvents events() {
        return events;
    }

    /** Applies rates and bounds (convertDesiredReplicasWithBehaviorRate). */
    public Outcome withBehaviour(int current, int desired, long nowNanos) {
        if (desired > current) {
            int limit = events.upLimit(current, autoscaler.up(), nowNanos);
            int most = Math.min(autoscaler.max(), limit);
            if (desired > most) {
                return new Outcome(most, autoscaler.max() > limit ? UP_LIMIT : "TooManyReplicas");
            }
        } else if (desired < current) {
            int limit = events.downLimit(current, autoscaler.down(), nowNanos);
            int least = Math.max(autoscaler.min(), limit);
            if (desired < least) {
                return new Outcome(least, autoscaler.min() < limit ? DOWN_LIMIT : "TooFewReplicas");
            }
        }
        return new Outcome(desired, "DesiredWithinRange");
    }

    /** Applies bounds, and at most doubles the number at once (convertDesiredReplicasWithRules). */
    public Outcome withoutBehaviour(int current, int desired) {
        int limit = Math.max(2 * current, 4);
        if (desired < autoscaler.min()) {
            return new Outcome(autoscaler.min(), "TooFewReplicas");
        }
        if (desired > Math.min(autoscaler.max(), limit)) {
            return autoscaler.max() > limit
                    ? new Outcome(limit, UP_LIMIT)
                    : new Outcome(autoscaler.max(), "TooManyReplicas");
        }
        return new Outcome(desired, "DesiredWithinRange");
    }
}
