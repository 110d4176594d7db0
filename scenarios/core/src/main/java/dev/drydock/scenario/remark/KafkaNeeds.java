package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.queue.kafka.KafkaSpec;
import dev.drydock.sim.service.queue.kafka.RefusedSetting;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the settings of Kafka need. */
final class KafkaNeeds extends BrokerNeeds {
    /** The producer's defaults of request.timeout.ms and linger.ms together, and of max.request.size. */
    private static final long SHORTEST_DELIVERY_NANOS = 30_005_000_000L;

    private static final long LARGEST_REQUEST = 1 << 20;

    private static final List<Need<ServiceSpec>> OF_KEYS = List.of(
            Need.of(
                    "groupProtocol assignor sessionTimeout heartbeatInterval maxPollInterval maxPollRecords enableAutoCommit"
                            + " autoCommitInterval initialRebalanceDelay leaveGroupOnClose maxAttempts backOff deadLetterTopic"
                            + " groupInstanceId fetchMaxWait minSessionTimeout maxSessionTimeout minHeartbeatInterval maxHeartbeatInterval",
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
                    "minHeartbeatInterval maxHeartbeatInterval",
                    service -> kafka(service).groupProtocol() == KafkaSpec.GroupProtocol.CONSUMER,
                    "the broker does not limit heartbeats in the classic protocol",
                    "set groupProtocol to consumer"),
            Need.of(
                    "leaveGroupOnClose",
                    service -> !kafka(service).groupInstanceId(),
                    "a static member never leaves its group",
                    "set groupInstanceId to false"),
            Need.of(
                    "sessionTimeout leaveGroupOnClose",
                    service -> isDisturbed(service)
                            || kafka(service).groupInstanceId()
                            || !kafka(service).refused().isEmpty(),
                    "no consumer ever stops or falls silent",
                    ADD_FAULT),
            Need.of("maxAttempts backOff fetchMaxWait deadLetterTopic", BrokerNeeds::mayFail, NO_FAILURE, ADD_FAILURE));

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
        // Without numbers, the variants of a sweep share one remark.
        String cure = assignor
                ? "set assignor to " + kafka.evenAssignor().key()
                        + (members > kafka.allPartitions() ? " and add partitions" : "")
                : "add partitions until each consumer has one";
        return Optional.of(new Remark(
                service.serversKey(),
                "has consumers that get no Kafka partition"
                        + (assignor ? ", because the range assignor assigns each topic separately" : ""),
                cure + ", unless you want standby consumers"));
    }

    @Override
    Optional<Remark> renamed(ServiceSpec service, String workload) {
        return Optional.of(kafka(service))
                .filter(KafkaSpec::groupInstanceId)
                .map(kafka -> new Remark(
                        QueueNeeds.brokerKey(service) + "groupInstanceId",
                        "does not suit an update of " + workload + ": new replicas have new names, so each"
                                + " old member holds up the group for sessionTimeout, "
                                + Quantity.DURATION.print(kafka.sessionTimeoutNanos()),
                        "use a StatefulSet (kind: stateful), whose pods keep their names, or remove the key"));
    }

    private static KafkaSpec kafka(ServiceSpec service) {
        return (KafkaSpec) service.broker().orElseThrow();
    }

    @Override
    List<Remark> refused(ServiceSpec service) {
        KafkaSpec kafka = kafka(service);
        String prefix = QueueNeeds.brokerKey(service);
        List<Remark> all = new ArrayList<>();
        if (service.isConsumed()) {
            kafka.refused().forEach(setting -> all.add(keepsConsumersOut(prefix, setting)));
        }
        if (kafka.deliveryTimeoutNanos() < SHORTEST_DELIVERY_NANOS) {
            all.add(Remark.ofRefused(
                    prefix + "deliveryTimeout",
                    "is simulated as " + Quantity.DURATION.print(kafka.deliveryTimeoutNanos())
                            + ", but a real producer refuses less than request.timeout.ms plus linger.ms, by default 30005ms",
                    "raise it, or lower request.timeout.ms in your producers"));
        }
        if (kafka.messageSize() >= LARGEST_REQUEST) {
            all.add(Remark.ofRefused(
                    prefix + "messageSize",
                    "is simulated, but a real producer refuses messages of 1MiB and more by default",
                    "lower it, or raise max.request.size in your producers and message.max.bytes on your brokers"));
        }
        return all;
    }

    private static Remark keepsConsumersOut(String prefix, RefusedSetting setting) {
        boolean low = setting.isTooShort();
        return Remark.ofRefused(
                prefix + setting.key(),
                "is " + Quantity.DURATION.print(setting.nanos()) + ", but the broker refuses " + (low ? "less" : "more")
                        + " than " + Quantity.DURATION.print(setting.boundNanos()) + ", so no consumer joins the group",
                (low ? "raise it, or lower " : "lower it, or raise ") + setting.boundSetting() + " on your brokers and "
                        + setting.boundKey() + " here");
    }
}
