package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.Taint.Effect;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * How long an orchestrator takes to replace the replicas of a crashed machine: the machine is detected as down, the
 * replica waits for its delay, and its containers start. Times in nanoseconds.
 *
 * @param detectionLow shortest time from the crash until the machine is considered down
 * @param detectionHigh longest such time
 */
public record RecoveryRule(Kind kind, long detectionLow, long detectionHigh, long delayNanos) {
    private static final long SECOND = 1_000_000_000L;

    /** The orchestrator whose rule it is. */
    public enum Kind {
        /** A fixed delay. */
        PLACEMENT,
        /** The delay of the service's restart policy. */
        SWARM,
        /** Pods are evicted after a toleration; those of a StatefulSet, or with an attached volume, wait for the machine to come back. */
        KUBERNETES,
        /** Replicas are not replaced. */
        NONE
    }

    /** Shortest and longest duration of a recovery. */
    public record Span(long lowNanos, long highNanos) {}

    public static RecoveryRule placement(PlacementTerms terms) {
        return new RecoveryRule(Kind.PLACEMENT, terms.detectionNanos(), terms.detectionNanos(), terms.delayNanos());
    }

    /** So many heartbeats must be missed; the last one may have arrived at any time before the crash. */
    public static RecoveryRule swarm(Duration heartbeat, Duration jitter, int missed) {
        long period = heartbeat.toNanos();
        return new RecoveryRule(Kind.SWARM, (missed - 1) * period, missed * period + jitter.toNanos(), 0);
    }

    /** The grace counts from the last renewal of the lease, in whole periods of the monitor; then the toleration passes. */
    public static RecoveryRule kubernetes(Duration grace, Duration renewal, Duration monitor, Duration toleration) {
        long period = monitor.toNanos();
        long silence = Math.ceilDiv(grace.toNanos(), period) * period;
        return new RecoveryRule(Kind.KUBERNETES, silence - renewal.toNanos(), silence + period, toleration.toNanos());
    }

    public static RecoveryRule none() {
        return new RecoveryRule(Kind.NONE, 0, 0, 0);
    }

    /** True if lost replicas of the workload are replaced while their machine is down. */
    public boolean replaces(WorkloadSpec workload) {
        KubeTerms terms = workload.kube().orElse(KubeTerms.DEFAULT);
        return switch (kind) {
            case NONE -> false;
            case KUBERNETES ->
                workload.kind() == WorkloadSpec.Kind.REPLICATED
                        && toleration(terms, delayNanos).isPresent()
                        && terms.claims().stream().noneMatch(Claim::attaches);
            case PLACEMENT ->
                workload.kind() == WorkloadSpec.Kind.REPLICATED || workload.kind() == WorkloadSpec.Kind.STATEFUL;
            case SWARM ->
                workload.kind() != WorkloadSpec.Kind.GLOBAL
                        && workload.swarm().orElse(SwarmTerms.DEFAULT).restart().condition()
                                != SwarmTerms.Condition.NONE;
        };
    }

    /** Returns how long a pod tolerates an unreachable node; empty for ever. */
    public static OptionalLong toleration(KubeTerms terms, long defaultNanos) {
        long least = terms.tolerations().stream()
                .filter(each ->
                        (each.key().isEmpty() && each.exists()) || each.key().equals("node.kubernetes.io/unreachable"))
                .filter(each -> each.effect().orElse(Effect.NO_EXECUTE) == Effect.NO_EXECUTE)
                .mapToLong(each -> each.seconds().map(s -> s * SECOND).orElse(Long.MAX_VALUE))
                .min()
                .orElse(defaultNanos);
        return least == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(Math.max(0, least));
    }

    /**
     * Returns the time from the crash until the workload's replicas are replaced and ready, with images already
     * present.
     */
    public Span span(WorkloadSpec workload) {
        long delay = switch (kind) {
            case SWARM -> workload.swarm().orElse(SwarmTerms.DEFAULT).restart().delayNanos();
            case KUBERNETES ->
                toleration(workload.kube().orElse(KubeTerms.DEFAULT), delayNanos)
                        .orElse(delayNanos);
            case PLACEMENT, NONE -> delayNanos;
        };
        double start = 0;
        for (ContainerSpec container : workload.containers()) {
            Behaviour behaviour = container.behaviour();
            start = Math.max(start, behaviour.start().mean() + behaviour.ready().mean());
        }
        long rest = delay + Math.round(start);
        return new Span(detectionLow + rest, detectionHigh + rest);
    }
}
