package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.sim.orchestration.KubeTerms.ScalingPolicy;
import dev.drydock.sim.orchestration.KubeTerms.ScalingRules;
import dev.drydock.sim.orchestration.KubeTerms.Select;
import java.util.ArrayList;
import java.util.List;

/**
 * Recent changes by an autoscaler, and the limits that its rules derive from them (kubernetes/kubernetes,
 * pkg/controller/podautoscaler/horizontal.go, calculateScaleUpLimitWithScalingRules,
 * calculateScaleDownLimitWithBehaviors): a policy refers to the number of replicas at the start of its period.
 */
public final class ScaleEvents {
    private record Event(int change, long timeNanos) {}

    private final List<Event> added = new ArrayList<>();
    private final List<Event> removed = new ArrayList<>();

    /** Records added replicas. */
    public void added(int replicas, long timeNanos) {
        added.add(new Event(replicas, timeNanos));
    }

    /** Records removed replicas. */
    public void removed(int replicas, long timeNanos) {
        removed.add(new Event(replicas, timeNanos));
    }

    /** Removes events before this time. */
    public void forget(long beforeNanos) {
        added.removeIf(event -> event.timeNanos() < beforeNanos);
        removed.removeIf(event -> event.timeNanos() < beforeNanos);
    }

    /** Returns the upper limit on replicas, at least the current number. */
    public int upLimit(int current, ScalingRules rules, long nowNanos) {
        return Math.max(current, limit(current, rules, nowNanos, 1));
    }

    /** Returns the lower limit on replicas, at most the current number. */
    public int downLimit(int current, ScalingRules rules, long nowNanos) {
        return Math.min(current, limit(current, rules, nowNanos, -1));
    }

    /**
     * Returns the farthest limit of any policy, or the nearest if the least change is selected. The direction is 1 for
     * up and -1 for down.
     */
    private int limit(int current, ScalingRules rules, long nowNanos, int direction) {
        if (rules.select() == Select.DISABLED) {
            return current;
        }
        boolean lowest = (rules.select() == Select.MIN) == (direction > 0);
        int limit = lowest ? Integer.MAX_VALUE : Integer.MIN_VALUE;
        for (ScalingPolicy policy : rules.policies()) {
            int start = startOf(policy, current, nowNanos);
            double share = start * (1 + direction * policy.value() / 100.0);
            int proposed = policy.percent()
                    ? (int) (direction > 0 ? Math.ceil(share) : share)
                    : saturated((long) start + direction * (long) policy.value());
            limit = lowest ? Math.min(limit, proposed) : Math.max(limit, proposed);
        }
        return limit;
    }

    private int startOf(ScalingPolicy policy, int current, long nowNanos) {
        long cutoff = nowNanos - policy.periodNanos();
        return current - within(added, cutoff) + within(removed, cutoff);
    }

    private static int within(List<Event> events, long cutoffNanos) {
        return events.stream()
                .filter(event -> event.timeNanos() > cutoffNanos)
                .mapToInt(Event::change)
                .sum();
    }

    private static int saturated(long value) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
    }
}
