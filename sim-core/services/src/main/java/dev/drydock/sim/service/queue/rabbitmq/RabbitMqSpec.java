package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BrokerSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** The settings of a RabbitMQ queue and its consumers, under the names of policies, {@code rabbitmq.conf} and the Java client. */
@RecordBuilder
@About("settings of RabbitMQ")
public record RabbitMqSpec(
        @About("The type of the queue (x-queue-type): classic or quorum.")
        Type type,

        @About("Whether the queue and its messages survive an outage of the broker. Quorum queues always do.")
        boolean durable,

        @About(
                "Max number of unacknowledged messages of each consumer (basic.qos); 0: no limit, or 2,000 for a quorum queue.")
        @Range(min = 0, max = 65_535)
        int prefetch,

        @About("Whether the broker forgets a message as soon as it has sent it. Then there is no prefetch limit.")
        boolean autoAck,

        @About("Whether a consumer returns a message that fails (basic.reject); otherwise it becomes a dead letter.")
        boolean requeue,

        @About(
                value = "Time after which a message expires, once it is at the head of the queue. Default: never.",
                key = "message-ttl",
                example = "1m")
        @Range(min = 0, max = 1e17)
        OptionalLong messageTtlNanos,

        @About(
                value =
                        "The time to live that publishers give each message; the shorter of this and message-ttl counts. Default: none.",
                example = "500ms..3s")
        Optional<Distribution> expiration,

        @About(
                value = "Max number of ready messages; unacknowledged ones do not count. Default: no limit.",
                key = "max-length",
                example = "10000")
        @Range(min = 0)
        Optional<Integer> maxLength,

        @About(
                "What a full queue does: drop-head, reject-publish or reject-publish-dlx. A quorum queue rejects from one message over max-length until it is down to 80% of it.")
        Overflow overflow,

        @About(
                value =
                        "Number of times a quorum queue delivers a message again before it becomes a dead letter; -1: no limit. Default: 20, as from RabbitMQ 4.0.",
                key = "delivery-limit",
                example = "3")
        @Range(min = -1, max = 4_000)
        Optional<Integer> deliveryLimit,

        @About(
                value = "The queue that gets the dead letters. Default: they are counted and discarded.",
                key = "dead-letter-exchange",
                example = "failed")
        Optional<String> deadLetters,

        @About(
                value = "Whether only one consumer at a time gets messages, and the others stand by.",
                key = "single-active-consumer")
        boolean singleActiveConsumer,

        @About("The heartbeat timeout; a silent consumer is noticed after 1.5 to 3 times this. 0s: never.")
        @Range(min = 0, max = 65_535e9)
        long heartbeatNanos,

        @About(
                value =
                        "Time in which a message must be acknowledged, or the channel is closed. Checked once a minute.",
                key = "consumer_timeout")
        @Range(min = 1e6, max = 1e17)
        long consumerTimeoutNanos,

        @About("Time between a consumer's attempts to connect again.") @Range(min = 1e6, max = 1e15)
        long networkRecoveryIntervalNanos)
        implements BrokerSpec, RabbitMqSpecBuilder.With {
    private static final long SECOND = 1_000_000_000L;
    private static final int USUAL_DELIVERY_LIMIT = 20;
    private static final int QUORUM_PREFETCH = 2_000;

    /** A durable classic queue, with the defaults of the broker and its Java client. */
    public static final RabbitMqSpec DEFAULTS = new RabbitMqSpec(
            Type.CLASSIC,
            true,
            0,
            false,
            true,
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Overflow.DROP_HEAD,
            Optional.empty(),
            Optional.empty(),
            false,
            60 * SECOND,
            1_800 * SECOND,
            5 * SECOND);

    /** Types of queues. */
    @About("a type of queue")
    public enum Type {
        CLASSIC,
        QUORUM
    }

    /** What a full queue does. */
    @About("an overflow behaviour")
    public enum Overflow {
        /** The oldest ready message becomes a dead letter. */
        DROP_HEAD,
        /** The new message is refused. */
        REJECT_PUBLISH,
        /** The new message is refused, and becomes a dead letter. */
        REJECT_PUBLISH_DLX
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public RabbitMqSpec {
        Bounds.check(
                RabbitMqSpec.class,
                type,
                durable,
                prefetch,
                autoAck,
                requeue,
                messageTtlNanos,
                expiration,
                maxLength,
                overflow,
                deliveryLimit,
                deadLetters,
                singleActiveConsumer,
                heartbeatNanos,
                consumerTimeoutNanos,
                networkRecoveryIntervalNanos);
        if (type == Type.CLASSIC && deliveryLimit.isPresent()) {
            throw new IllegalArgumentException(
                    "only quorum queues have a delivery-limit: set type to quorum, or remove the limit");
        }
        if (type == Type.QUORUM && !durable) {
            throw new IllegalArgumentException(
                    "a quorum queue must be durable: remove durable, or set type to classic");
        }
        if (type == Type.QUORUM && overflow == Overflow.REJECT_PUBLISH_DLX) {
            throw new IllegalArgumentException(
                    "the overflow of a quorum queue must be drop-head or reject-publish, not reject-publish-dlx");
        }
        if (heartbeatNanos % SECOND != 0) {
            throw new IllegalArgumentException(
                    "heartbeat must be whole seconds, such as 10s, not " + heartbeatNanos / 1e6 + "ms");
        }
    }

    @Override
    public String system() {
        return "RabbitMQ";
    }

    @Override
    public String description() {
        return system() + ", " + type.name().toLowerCase(Locale.ROOT) + " queue"
                + (autoAck ? ", autoAck" : prefetch > 0 ? ", prefetch " + prefetch : "");
    }

    @Override
    public int topics() {
        return 1;
    }

    @Override
    public int partitions() {
        return 0;
    }

    @Override
    public boolean hashesKeys() {
        return false;
    }

    /** Without a prefetch limit, consumers get their turns however far behind they are. */
    @Override
    public double busiestShare(int consumers) {
        return singleActiveConsumer ? 1 : limitsDeliveries() ? 0 : 1.0 / consumers;
    }

    @Override
    public double hottestPartition(double[] byRank, List<String> names) {
        return 0;
    }

    @Override
    public boolean limitsBacklog() {
        return limitsDeliveries() && (maxLength.isPresent() || expires());
    }

    @Override
    public boolean acknowledgesAtOnce() {
        return autoAck;
    }

    @Override
    public boolean limitsDeliveries() {
        return window() < Integer.MAX_VALUE;
    }

    @Override
    public boolean expires() {
        return messageTtlNanos.isPresent() || expiresIndividually();
    }

    @Override
    public boolean expiresIndividually() {
        return expiration.isPresent();
    }

    @Override
    public long joinNanos() {
        return 0;
    }

    @Override
    public boolean scalesByLag() {
        return false;
    }

    @Override
    public int window() {
        if (autoAck) {
            return Integer.MAX_VALUE;
        }
        return prefetch > 0 ? prefetch : type == Type.QUORUM ? QUORUM_PREFETCH : Integer.MAX_VALUE;
    }

    /** Returns how often a message may be delivered again; empty for no limit. */
    public Optional<Integer> redeliveries() {
        return deliveryLimit
                .or(() -> Optional.of(USUAL_DELIVERY_LIMIT))
                .filter(limit -> type == Type.QUORUM && limit >= 0);
    }
}
