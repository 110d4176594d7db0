package dev.drydock.orchestrator.kube.api;

import dev.drydock.orchestrator.kube.scheduling.BalanceScore;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.time.Duration;

/**
 * Periods and delays of a Kubernetes cluster, as in scenario files. The defaults are those of Kubernetes 1.34 unless
 * stated otherwise.
 */
public record KubernetesOptions(
        @About("time until a write is stored in etcd") @Range(min = 0, max = 86_400e9)
        Duration apiLatency,

        @About("time from then until watchers are notified") @Range(min = 0, max = 86_400e9)
        Duration watchDelay,

        @About("time to schedule one pod; pods are scheduled one after the other") @Range(min = 0, max = 86_400e9)
        Duration schedulerLatency,

        @About("what the scheduler's NodeResourcesBalancedAllocation scores: result, the balance of a machine with the"
                + " pod, as up to 1.35; improvement, how much the pod improves the balance, as since 1.36")
        BalanceScore balanceScore,

        @About("interval at which a kubelet checks which containers run (PLEG)") @Range(above = 0, max = 86_400e9)
        Duration kubeletRelist,

        @About("interval at which a kubelet renews its node's lease: a quarter of its 40 s")
        @Range(above = 0, max = 86_400e9)
        Duration leaseRenewal,

        @About("interval at which leases are checked (--node-monitor-period)") @Range(above = 0, max = 86_400e9)
        Duration nodeMonitorPeriod,

        @About("time without a renewal after which a node is not ready (--node-monitor-grace-period: 50 s since 1.32,"
                + " 40 s before)")
        @Range(above = 0, max = 86_400e9)
        Duration nodeMonitorGrace,

        @About("time for which pods without a toleration of their own stay on an unreachable node"
                + " (DefaultTolerationSeconds)")
        @Range(min = 0, max = 86_400e9)
        Duration tolerationSeconds,

        @About("number of unreachable nodes per second and zone whose pods are evicted (--node-eviction-rate)")
        @Range(above = 0, max = 1e6)
        double evictionsPerSecond,

        @About("first delay before a failing container is restarted, doubled each time")
        @Range(above = 0, max = 86_400e9)
        Duration crashBackOff,

        @About("longest such delay, which also limits the first (maxContainerRestartPeriod)")
        @Range(above = 0, max = 86_400e9)
        Duration crashBackOffMax,

        @About("time after which a drain retries an eviction that a budget refused (kubectl)")
        @Range(above = 0, max = 86_400e9)
        Duration evictionRetry,

        @About("interval at which autoscalers run (--horizontal-pod-autoscaler-sync-period)")
        @Range(above = 0, max = 86_400e9)
        Duration autoscalerSync,

        @About("deviation of the usage from its target that causes no scaling (--horizontal-pod-autoscaler-tolerance)")
        @Range(min = 0, below = 1)
        double autoscalerTolerance,

        @About("time after the start of a pod in which its CPU use only counts while it is ready"
                + " (--horizontal-pod-autoscaler-cpu-initialization-period)")
        @Range(min = 0, max = 86_400e9)
        Duration cpuInitialisation,

        @About("time after the start of a pod in which an unready pod counts as never ready"
                + " (--horizontal-pod-autoscaler-initial-readiness-delay)")
        @Range(min = 0, max = 86_400e9)
        Duration initialReadinessDelay,

        @About("interval at which metrics-server measures (--metric-resolution)") @Range(above = 0, max = 86_400e9)
        Duration metricResolution,

        @About("minimum time between two changes of kube-proxy's rules (iptables.minSyncPeriod)")
        @Range(min = 0, max = 86_400e9)
        Duration proxySync,

        @About("pods that each controller may create or delete per second (--kube-api-qps)")
        @Range(min = 0.01, max = 1e6)
        double controllerQps,

        @About("pods that it may create or delete at once after a pause (--kube-api-burst)") @Range(min = 1, max = 1e6)
        int controllerBurst) {

    /** Kubernetes' defaults, with 5 ms each for a write, a watch and the scheduling of a pod. */
    public static final KubernetesOptions DEFAULT = new KubernetesOptions(
            Duration.ofMillis(5),
            Duration.ofMillis(5),
            Duration.ofMillis(5),
            BalanceScore.RESULT,
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofSeconds(50),
            Duration.ofSeconds(300),
            0.1,
            Duration.ofSeconds(10),
            Duration.ofSeconds(300),
            Duration.ofSeconds(5),
            Duration.ofSeconds(15),
            0.1,
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            Duration.ofSeconds(15),
            Duration.ofSeconds(1),
            20,
            30);

    /** @throws IllegalArgumentException with a message for the user */
    public KubernetesOptions {
        Bounds.check(
                KubernetesOptions.class,
                apiLatency,
                watchDelay,
                schedulerLatency,
                balanceScore,
                kubeletRelist,
                leaseRenewal,
                nodeMonitorPeriod,
                nodeMonitorGrace,
                tolerationSeconds,
                evictionsPerSecond,
                crashBackOff,
                crashBackOffMax,
                evictionRetry,
                autoscalerSync,
                autoscalerTolerance,
                cpuInitialisation,
                initialReadinessDelay,
                metricResolution,
                proxySync,
                controllerQps,
                controllerBurst);
        if (nodeMonitorGrace.compareTo(leaseRenewal) <= 0) {
            throw new IllegalArgumentException(
                    "nodeMonitorGrace must be longer than leaseRenewal, or no node is ever ready");
        }
    }

    /** Returns the time from a write until watchers react to it, in nanoseconds. */
    public long hopNanos() {
        return apiLatency.plus(watchDelay).toNanos();
    }
}
