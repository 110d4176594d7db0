package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.queue.kafka.KafkaSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the settings of Kafka need. */
final class KafkaNeeds extends BrokerNeeds {
    private static final long SECOND = 1_000_000_000L;

    private static final List<Need<ServiceSpec>> OF_KEYS = List.of(
            Need.of(
                    "groupProtocol assignor sessionTimeout heartbeatInterval maxPollInterval maxPollRecords enableAutoCommit"
                            + " autoCommitInterval initialRebalanceDelay leaveGroupOnClose maxAttempts backOff deadLetterTopic",
                    ServiceSpec::isConsumed,
                    "the queue has no consumers",
                    "add consumers"),
            Need.of(
                    "batchSize",
                    service -> kafka(service).ignoreKeys(),
                    "the key chooses the partition",
                    "set ignoreKeys"),
            Need.of(
                    "deliveryTimeout",
                    service -> !service.contents().outages().isEmpty(),
                    "the broker is never down",
                    "add outages to a queue"),
            Need.of(
                    "autoCommitInterval",
                    service -> kafka(service).enableAutoCommit(),
                    "consumers commit after each poll",
                    "set enableAutoCommit"),
            Need.of(
                    "initialRebalanceDelay",
                    service -> kafka(service).groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC,
                    "only the classic protocol waits",
                    "set groupProtocol to classic"),
            Need.of(
                    "sessionTimeout leaveGroupOnClose",
                    BrokerNeeds::isDisturbed,
                    "no consumer ever stops or falls silent",
                    ADD_FAULT),
            Need.of("maxAttempts backOff deadLetterTopic", BrokerNeeds::mayFail, NO_FAILURE, ADD_FAILURE));

    @Override
    boolean concerns(BrokerSpec broker) {
        return broker instanceof KafkaSpec;
    }

    @Override
    List<Need<ServiceSpec>> ofKeys() {
        return OF_KEYS;
    }

    /** Finds a group with more members than partitions, which is right for standby consumers but often a mistake. */
    @Override
    Optional<Remark> idleConsumers(ServiceSpec service) {
        if (!service.isConsumed() || service.servers().containers().isPresent()) {
            return Optional.empty();
        }
        KafkaSpec kafka = kafka(service);
        int members =
                service.servers().servers().stream().mapToInt(ServerSpec::cores).sum();
        int working = kafka.strategy() == KafkaSpec.Assignor.RANGE ? kafka.partitions() : kafka.allPartitions();
        if (members <= working) {
            return Optional.empty();
        }
        boolean assignor = working < kafka.allPartitions();
        String cure = assignor
                ? "set assignor to " + kafka.evenAssignor().key()
                        + (members > kafka.allPartitions() ? " and add partitions" : "")
                : "set partitions to at least " + (members + kafka.topics() - 1) / kafka.topics();
        return Optional.of(new Remark(
                service.serversKey(),
                "has " + members + " consumers, of which only " + working + " can have a partition of Kafka"
                        + (assignor ? ", because the assignor range shares out each topic by itself" : ""),
                cure + ", unless the others are meant to stand by"));
    }

    private static KafkaSpec kafka(ServiceSpec service) {
        return (KafkaSpec) service.broker().orElseThrow();
    }

    @Override
    List<Remark> refused(ServiceSpec service) {
        if (!service.isConsumed()) {
            return List.of();
        }
        KafkaSpec kafka = kafka(service);
        String prefix = QueueNeeds.brokerKey(service);
        long session = kafka.sessionTimeoutNanos();
        List<Remark> all = new ArrayList<>();
        if (kafka.groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC) {
            within(prefix + "sessionTimeout", session, 6, 1_800, "group.%s.session.timeout.ms", all);
        } else {
            within(prefix + "sessionTimeout", session, 45, 60, "group.consumer.%s.session.timeout.ms", all);
            within(
                    prefix + "heartbeatInterval",
                    kafka.heartbeatNanos(),
                    5,
                    15,
                    "group.consumer.%s.heartbeat.interval.ms",
                    all);
        }
        return all;
    }

    /** @param setting of Kafka's broker that has the bound, with {@code %s} for min or max */
    private static void within(
            String key, long nanos, int leastSeconds, int mostSeconds, String setting, List<Remark> all) {
        long bound = Math.clamp(nanos, leastSeconds * SECOND, mostSeconds * SECOND);
        if (bound != nanos) {
            boolean low = nanos < bound;
            all.add(new Remark(
                    key,
                    "is simulated as " + Quantity.DURATION.print(nanos) + ", but a real broker refuses "
                            + (low ? "less" : "more") + " than " + Quantity.DURATION.print(bound) + " by default",
                    (low ? "raise it, or lower " : "lower it, or raise ") + setting.replace("%s", low ? "min" : "max")
                            + " on your brokers"));
        }
    }
}
