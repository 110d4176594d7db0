package dev.drydock.sim.orchestration;

import java.util.Optional;

/**
 * A target of an autoscaler for the queues that its pods consume: an External metric, as KEDA provides it.
 *
 * @param messages the target; above 0
 * @param queue the only queue that counts; if empty, each queue of the right broker is a metric of its own
 * @param excludePersistentLag whether a partition is left out if its offset has not moved since the last reading
 * @param pollingNanos the interval at which KEDA reads the offsets itself, besides when the autoscaler asks
 */
public record QueueTarget(
        Count count,
        long messages,
        MetricType type,
        Optional<String> queue,
        boolean excludePersistentLag,
        long pollingNanos) {
    /** The default of KEDA's pollingInterval. */
    public static final long POLLING_NANOS = 30_000_000_000L;

    /** What is counted. */
    public enum Count {
        /** Ready and unacknowledged messages of RabbitMQ. */
        MESSAGES,
        /** Ready messages of RabbitMQ (excludeUnacknowledged). */
        READY_MESSAGES,
        /** Kafka's lag, limited by the number of partitions. */
        LIMITED_LAG,
        /** Kafka's lag (allowIdleConsumers). */
        LAG;

        /** True if it is a lag, false if it is the length of a queue. */
        public boolean isLag() {
            return this == LIMITED_LAG || this == LAG;
        }
    }

    /** What the target is compared with. */
    public enum MetricType {
        /** The count divided by the number of pods. */
        AVERAGE_VALUE,
        /** The count itself. */
        VALUE
    }

    public QueueTarget {
        if (messages < 1) {
            throw new IllegalArgumentException("the target for a queue must be at least 1 message, not " + messages);
        }
    }

    /** True if the target is meant for a queue of this name, whose broker is scaled by its lag or by its length. */
    public boolean appliesTo(String name, boolean scalesByLag) {
        return count.isLag() == scalesByLag && queue.map(name::equals).orElse(true);
    }
}
