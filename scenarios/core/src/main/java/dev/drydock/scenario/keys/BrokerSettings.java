package dev.drydock.scenario.keys;

import dev.drydock.sim.service.spec.KafkaSpec;
import dev.drydock.sim.service.spec.RabbitMqSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises settings of RabbitMQ and Kafka that are not keys of the map in which they are written: those of the other system, other
 * spellings, and those that are not modelled.
 */
final class BrokerSettings {
    private static final String NONE = "";

    /**
     * One setting under the names that people know.
     *
     * @param key in scenario files; empty if it is not modelled
     * @param example a value of the key, or why it is not modelled
     * @param counterpart what to do in the other system
     * @param spellings further names, separated by spaces
     */
    private record Setting(String key, String example, String counterpart, String spellings) {
        boolean isNamed(String name) {
            return Stream.concat(Stream.of(key), Stream.of(spellings.split(" ", -1)))
                    .anyMatch(each -> !each.isEmpty() && plain(each).equals(plain(name)));
        }
    }

    private static final List<Setting> RABBITMQ = List.of(
            new Setting("type", "quorum", "every topic is a log; see partitions", "x-queue-type queue-type"),
            new Setting("durable", "false", "the log is always on disk", "persistent delivery_mode"),
            new Setting(
                    "prefetch",
                    "10",
                    "use maxPollRecords",
                    "prefetch_count basic.qos qos consumer_prefetch prefetch-limit"),
            new Setting("autoAck", "true", "use enableAutoCommit", "no_ack acknowledge-mode"),
            new Setting(
                    "requeue",
                    "false",
                    "use maxAttempts and backOff",
                    "default-requeue-rejected basic.nack basic.reject"),
            new Setting("message-ttl", "1m", "it is retention.ms, which is not modelled", "x-message-ttl ttl"),
            new Setting("expiration", "3s", "a message has no time to live of its own", ""),
            new Setting("max-length", "10000", "it is retention.bytes, which is not modelled", "x-max-length"),
            new Setting("overflow", "reject-publish", "a log is never full", "x-overflow"),
            new Setting("delivery-limit", "3", "use maxAttempts", "x-delivery-limit"),
            new Setting(
                    "dead-letter-exchange",
                    "failed",
                    "use deadLetterTopic",
                    "x-dead-letter-exchange dlx dead-letter-routing-key x-dead-letter-routing-key"),
            new Setting("single-active-consumer", "true", "use partitions: 1", "x-single-active-consumer"),
            new Setting(
                    "heartbeat",
                    "10s",
                    "use sessionTimeout and heartbeatInterval",
                    "requested-heartbeat heartbeat-timeout"),
            new Setting(
                    "consumer_timeout",
                    "30m",
                    "use maxPollInterval",
                    "x-consumer-timeout delivery-acknowledgement-timeout"),
            new Setting("networkRecoveryInterval", "5s", "consumers reconnect at once", "recovery-interval"),
            new Setting(
                    NONE,
                    "messages have no size; use max-length",
                    "it is retention.bytes, which is not modelled",
                    "max-length-bytes x-max-length-bytes"),
            new Setting(
                    NONE,
                    "all messages have the same priority",
                    "messages have no priority",
                    "max-priority x-max-priority x-priority"),
            new Setting(
                    NONE,
                    "the nodes of the broker are not simulated; see outages",
                    "it is replication.factor, which is not modelled",
                    "x-quorum-initial-group-size ha-mode ha-params ha-sync-mode queue-leader-locator x-queue-leader-locator"),
            new Setting(
                    NONE,
                    "the memory and the disk of the broker are not simulated",
                    "the log is always on disk",
                    "queue-mode x-queue-mode lazy queue-version x-queue-version vm_memory_high_watermark disk_free_limit"),
            new Setting(
                    NONE,
                    "a queue exists for the whole run",
                    "a topic exists for the whole run",
                    "expires x-expires exclusive auto-delete"),
            new Setting(
                    NONE,
                    "messages go straight to a queue; for several queues, let a service list each under calls",
                    "messages go straight to a topic; see keys",
                    "exchange routing-key binding bindings alternate-exchange mandatory"),
            new Setting(
                    NONE,
                    "publishers always wait for a confirmation",
                    "it is acks, which is not modelled",
                    "publisher-confirms publisher-confirm-type confirm confirms confirm.select"),
            new Setting(
                    NONE,
                    "a dead letter is published once, as with at-most-once",
                    "use deadLetterTopic",
                    "dead-letter-strategy x-dead-letter-strategy"),
            new Setting(
                    NONE,
                    "consumers always connect again; see networkRecoveryInterval",
                    "consumers reconnect at once",
                    "automaticRecovery automaticRecoveryEnabled"),
            new Setting(
                    NONE, "consumer_timeout is checked once a minute", "use maxPollInterval", "channel_tick_interval"));

    private static final List<Setting> KAFKA = List.of(
            new Setting(
                    "partitions",
                    "12",
                    "all consumers share one queue; single-active-consumer keeps its order",
                    "num.partitions"),
            new Setting("topics", "2", "add further queues", ""),
            new Setting("ignoreKeys", "true", "a queue never uses keys", "partitioner.ignore.keys"),
            new Setting("batchSize", "16KiB", "messages are published one by one", ""),
            new Setting("messageSize", "1KiB", "messages have no size", ""),
            new Setting(
                    "deliveryTimeout",
                    "2m",
                    "publishing fails at once while the broker is down",
                    "delivery.timeout.ms"),
            new Setting("groupProtocol", "consumer", "consumers form no group", ""),
            new Setting(
                    "assignor",
                    "cooperative-sticky",
                    "consumers take turns, up to their prefetch",
                    "partition.assignment.strategy group.remote.assignor"),
            new Setting(
                    "sessionTimeout", "45s", "use heartbeat", "session.timeout.ms group.consumer.session.timeout.ms"),
            new Setting(
                    "heartbeatInterval",
                    "3s",
                    "use heartbeat",
                    "heartbeat.interval.ms group.consumer.heartbeat.interval.ms"),
            new Setting("maxPollInterval", "5m", "use consumer_timeout", "max.poll.interval.ms"),
            new Setting("maxPollRecords", "500", "use prefetch", ""),
            new Setting("enableAutoCommit", "false", "use autoAck", "autoCommit"),
            new Setting(
                    "autoCommitInterval",
                    "5s",
                    "each message is acknowledged by itself; see autoAck",
                    "auto.commit.interval.ms"),
            new Setting("initialRebalanceDelay", "3s", "there are no rebalances", "group.initial.rebalance.delay.ms"),
            new Setting(
                    "leaveGroupOnClose",
                    "false",
                    "a consumer that stops closes its channel",
                    "internal.leave.group.on.close"),
            new Setting("maxAttempts", "10", "use delivery-limit, or requeue: false", "max.attempts"),
            new Setting("backOff", "1s", "a rejected message returns at once", "fixedBackOff"),
            new Setting("deadLetterTopic", "failed", "use dead-letter-exchange", "errors.deadletterqueue.topic.name"),
            new Setting(
                    NONE,
                    "a message stays until its offset is committed",
                    "use message-ttl",
                    "retention retention.ms log.retention.ms log.retention.hours cleanup.policy"),
            new Setting(
                    NONE,
                    "a message stays until its offset is committed",
                    "use max-length",
                    "retention.bytes log.retention.bytes"),
            new Setting(
                    NONE,
                    "each queue has one group, whose members have no fixed ids",
                    "consumers form no group",
                    "group.id group.instance.id"),
            new Setting(
                    NONE,
                    "a group starts at the beginning of the log",
                    "consumers start at the head",
                    "auto.offset.reset"),
            new Setting(
                    NONE,
                    "the nodes of the broker are not simulated; see outages",
                    "use type: quorum",
                    "acks replication.factor min.insync.replicas"),
            new Setting(
                    NONE,
                    "messages are sent and fetched without waiting; see latency",
                    "messages are sent without waiting",
                    "linger.ms fetch.min.bytes fetch.max.wait.ms"),
            new Setting(
                    NONE,
                    "a fetch brings up to 1MiB of each partition; see messageSize and maxPollRecords",
                    "use prefetch",
                    "max.partition.fetch.bytes fetch.max.bytes"),
            new Setting(
                    NONE,
                    "the producer keeps every message until deliveryTimeout, and it is stored once and in order",
                    "publishing fails at once while the broker is down",
                    "retries retry.backoff.ms request.timeout.ms buffer.memory max.block.ms enable.idempotence"
                            + " max.in.flight.requests.per.connection"),
            new Setting(
                    NONE,
                    "the producer hashes the key as the Java client does; see ignoreKeys",
                    "a queue never uses keys",
                    "partitioner partitioner.class"),
            new Setting(
                    NONE,
                    "there are no transactions, so a message can be handled twice",
                    "transactions are not modelled",
                    "transactional.id isolation.level processing.guarantee"),
            new Setting(
                    NONE,
                    "the broker accepts any sessionTimeout",
                    "use heartbeat",
                    "group.min.session.timeout.ms group.max.session.timeout.ms"));

    private BrokerSettings() {}

    /** Returns the error about a key that the map of this record lacks; empty if it is no known setting of a broker. */
    static Optional<String> error(Class<?> type, String name) {
        if (type == RabbitMqSpec.class) {
            return error(name, "RabbitMQ", RABBITMQ, "Kafka", KAFKA);
        }
        return type == KafkaSpec.class ? error(name, "Kafka", KAFKA, "RabbitMQ", RABBITMQ) : Optional.empty();
    }

    private static Optional<String> error(
            String name, String system, List<Setting> own, String other, List<Setting> others) {
        return find(own, name)
                .map(setting -> setting.key.isEmpty()
                        ? "is not modelled: " + setting.example
                        : "must be written as " + setting.key + ", such as " + setting.key + ": " + setting.example)
                .or(() -> concurrency(name, "consumers.cores"))
                .or(() -> find(others, name)
                        .map(setting -> "is a setting of " + other + "; in " + system
                                + (setting.counterpart.startsWith("use ") ? ", " : " ") + setting.counterpart));
    }

    /** Returns the error about Spring's name for the number of consumers, given the key that replaces it; empty for other names. */
    static Optional<String> concurrency(String name, String key) {
        return name.equals("concurrency")
                ? Optional.of("must be written as " + key + ": each core of a server is one consumer")
                : Optional.empty();
    }

    /** Returns the error about a setting of a broker that is written outside its map. */
    static Optional<String> misplaced(String name) {
        return belongs(RABBITMQ, "rabbitmq", name).or(() -> belongs(KAFKA, "kafka", name));
    }

    private static Optional<String> belongs(List<Setting> settings, String system, String name) {
        return find(settings, name)
                .filter(setting -> !setting.key.isEmpty())
                .map(setting -> "belongs in the settings of the broker, such as " + system + ": { " + setting.key + ": "
                        + setting.example + " }");
    }

    private static Optional<Setting> find(List<Setting> settings, String name) {
        return settings.stream().filter(setting -> setting.isNamed(name)).findFirst();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
    }
}
