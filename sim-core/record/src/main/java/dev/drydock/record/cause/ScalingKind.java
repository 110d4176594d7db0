package dev.drydock.record.cause;

import java.util.List;

/** Why an autoscaler changed the number of replicas, or did not although it should have. */
@SuppressWarnings("ImmutableEnumChecker") // The list in a row cannot be modified.
public enum ScalingKind implements CauseKind {
    // Replicas that were added or removed.
    HIGH(
            "high-{metric}",
            "replicas added due to {metric}",
            "the autoscaler scaled up because {metric} was above its target",
            ""),
    LOW(
            "low-{metric}",
            "replicas removed due to {metric}",
            "the autoscaler scaled down because {metric} was below its target",
            ""),
    POISONED_LAG(
            "lag-behind-poison",
            "replicas added due to stuck messages",
            "the autoscaler added replicas for messages stuck behind a poison message",
            "autoscale.excludePersistentLag: false"),
    UNCOMMITTED_LAG(
            "uncommitted-lag",
            "replicas added due to uncommitted lag",
            "the lag was mostly messages that were handled but not yet committed",
            "autoCommitInterval"),
    WARM_UP(
            "warm-up",
            "replicas added due to pod warm-up",
            "new pods used extra CPU while warming up, so the autoscaler added more",
            "autoscale.stabiliseUp: {time}"),
    BELOW_MIN("below-min", "replicas added up to the minimum", "there were too few replicas", "autoscale.min: {min}"),
    ABOVE_MAX(
            "above-max",
            "replicas removed down to the maximum",
            "there were too many replicas",
            "autoscale.max: {max}"),
    ADDED_IN_VAIN(
            "overloaded-callee",
            "replicas added with {service} overloaded",
            "more replicas would only wait for {callee}",
            ""),

    // Evaluations that did not get what the load called for.
    HELD_IN_VAIN(
            "overloaded-callee",
            "evaluations with {service} overloaded",
            "more replicas would only wait for {callee}",
            ""),
    MAX(
            "held-by-max",
            "evaluations held back by autoscale.max",
            "the autoscaler was at its maximum",
            "autoscale.max: {max}",
            CauseTrait.SHORTAGE),
    MIN(
            "held-by-min",
            "evaluations held back by autoscale.min",
            "the autoscaler was at its minimum",
            "autoscale.min: {min}"),
    RATE(
            "held-by-rate",
            "evaluations held back by the rate limit",
            "the autoscaler's behavior allows only small steps",
            ""),
    STABILISE_UP(
            "held-by-stabilise-up",
            "evaluations held back by stabiliseUp",
            "the autoscaler waited before adding replicas",
            "autoscale.stabiliseUp: {time}",
            CauseTrait.SHORTAGE),
    STABILISE_DOWN(
            "held-by-stabilise-down",
            "evaluations held back by stabiliseDown",
            "the autoscaler waited before removing replicas",
            "autoscale.stabiliseDown: {time}"),
    NO_ROOM(
            "held-by-machines",
            "evaluations held back by pending pods",
            "new pods fit on no machine",
            "machines",
            CauseTrait.SHORTAGE),
    UNREADY(
            "held-by-unready-pods",
            "evaluations held back by unready pods",
            "the autoscaler ignored the CPU use of unready pods",
            "probes.readiness",
            CauseTrait.SHORTAGE),
    PARTITIONS(
            "held-by-partitions",
            "evaluations held back by partitions",
            "the lag called for more replicas than there are partitions",
            "partitions",
            CauseTrait.SHORTAGE),
    PERSISTENT_LAG(
            "held-by-persistent-lag",
            "evaluations held back by excludePersistentLag",
            "the autoscaler ignored the lag of partitions without a recent commit",
            "autoscale.excludePersistentLag",
            CauseTrait.SHORTAGE),
    CPU_LIMIT(
            "held-by-cpu-limit",
            "evaluations held back by the CPU limit",
            "the CPU limit held utilisation at {use}, hiding demand from the autoscaler",
            "cpuLimit",
            CauseTrait.SHORTAGE),
    LOW_CPU(
            "held-by-low-cpu",
            "evaluations held back by low CPU use",
            "the autoscaler saw {metric} stay at {use}; {why}",
            "",
            CauseTrait.SHORTAGE),
    NO_REQUEST(
            "held-by-no-request",
            "evaluations held back by a missing request",
            "`{workload}` has no {resource} request, so its autoscaler cannot act{on}",
            "{key}",
            CauseTrait.SHORTAGE),
    NO_METRIC(
            "held-by-no-metric",
            "evaluations held back by missing metrics",
            "the autoscaler had no value: {reason}",
            ""),

    // Metrics.
    CPU("cpu", "CPU use", "CPU use", ""),
    MEMORY("memory", "memory use", "memory use", ""),
    REQUESTS("requests", "the request rate", "the request rate", "autoscale.requests: {target}/s"),
    LAG("lag", "the lag", "the lag", "autoscale.lagThreshold: {target}"),
    QUEUE_LENGTH("queue-length", "the queue's length", "the queue's length", "autoscale.queueLength: {target}"),

    // Details.
    MILLICORES("{millicores}m", ""),
    CONTAINER("container {container} of `{workload}`", ""),
    ON_METRIC(" on {metric}", ""),
    CAPPED("a `cpuLimit` of {limit} caps it", ""),
    FEW_THREADS("`{key}` gives a replica {threads:thread}", ""),
    FEW_CORES("the machines have too few cores", ""),
    THREADS_WAIT("threads were waiting for {callees:service}", "");

    private final Row row;

    ScalingKind(String reason, String key, CauseTrait... traits) {
        this("", "", reason, key, traits);
    }

    ScalingKind(String name, String title, String reason, String key, CauseTrait... traits) {
        row = new Row("scaling", name, title, reason, key, List.of(traits));
    }

    @Override
    public Row row() {
        return row;
    }
}
