package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.record.Cause;
import dev.drydock.record.cause.ScalingKind;
import dev.drydock.sim.orchestration.QueueStatus;
import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.service.queue.Offsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Turns the status of queues into External metrics, as KEDA's scalers for RabbitMQ and Kafka do (kedacore/keda 2.20.2, pkg/scalers), and
 * those into numbers of replicas.
 *
 * @param pods of the workload, including terminating ones
 * @param current its wanted number of replicas
 * @param persistent null unless a target excludes persistent lag
 */
record QueueMetrics(ReplicaCalculator calculator, List<Pod> pods, int current, PersistentLag persistent) {

    /** Returns what each queue calls for to which the target applies. */
    List<Opinion> opinions(QueueTarget target, List<QueueStatus> consumed) {
        List<Opinion> opinions = consumed.stream()
                .filter(queue -> target.appliesTo(queue.name(), queue.scalesByLag()))
                .map(queue -> opinion(target, queue))
                .toList();
        return opinions.isEmpty()
                ? List.of(Opinion.none(
                        "its pods consume no queue of " + (target.count().isLag() ? "Kafka" : "RabbitMQ"),
                        ScalingRules.Metric.of(target)))
                : opinions;
    }

    private Opinion opinion(QueueTarget target, QueueStatus queue) {
        ScalingRules.Metric metric = ScalingRules.Metric.of(target);
        if (!queue.up()) {
            return Opinion.none("the broker of " + queue.name() + " is down", metric);
        }
        long all = target.count() == QueueTarget.Count.READY_MESSAGES ? queue.ready() : queue.held();
        long counted = target.excludePersistentLag() ? all - persistent.read(queue) : all;
        // The division rounds down, so a lag just above the limit passes, and calls for one replica more.
        long reported =
                target.count() == QueueTarget.Count.LIMITED_LAG && counted / target.messages() > queue.partitions()
                        ? target.messages() * queue.partitions()
                        : counted;
        String why = "the " + (target.count().isLag() ? "lag" : "length") + " of " + queue.name() + " is " + all
                + (reported < all ? ", of which " + reported + " count," : "")
                + " for a target of " + target.messages();
        long enough = target.messages() * (target.type() == QueueTarget.MetricType.VALUE ? 1 : current);
        Optional<Cause> blind = reported < counted && current >= queue.partitions()
                ? Optional.of(ScalingRules.PARTITIONS)
                : Optional.of(ScalingRules.PERSISTENT_LAG).filter(any -> counted <= enough && all > enough);
        if (!target.excludePersistentLag() && all > enough && all - behindPoison(queue) <= enough) {
            metric = metric.raisedBy(ScalingKind.POISONED_LAG);
        } else if (all > enough && queue.ready() <= enough && isMostlyHandled(queue)) {
            metric = metric.raisedBy(ScalingKind.UNCOMMITTED_LAG);
        }
        return switch (target.type()) {
            case AVERAGE_VALUE ->
                new Opinion(
                        calculator.averageValue(count(Pod::isActive), reported, target.messages()),
                        why + " per replica",
                        metric,
                        blind);
            case VALUE ->
                pods.isEmpty()
                        ? Opinion.none("there are no pods", metric)
                        : new Opinion(
                                calculator.value(current, count(QueueMetrics::isReady), reported, target.messages()),
                                why,
                                metric,
                                blind);
        };
    }

    /** Of the messages that do not wait, each partition has at most one in a handler. */
    private static boolean isMostlyHandled(QueueStatus queue) {
        return queue.commitsByTimer() && queue.held() > 2 * (queue.ready() + queue.partitions());
    }

    private static long behindPoison(QueueStatus queue) {
        return queue.offsets().stream()
                .filter(Offsets::poisoned)
                .mapToLong(each -> each.end() - each.committed())
                .sum();
    }

    private int count(Predicate<Pod> which) {
        return (int) pods.stream().filter(which).count();
    }

    private static boolean isReady(Pod pod) {
        return pod.phase() == Pod.Phase.RUNNING && pod.isReady();
    }
}
