package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.KafkaSpec;
import dev.drydock.sim.service.spec.RabbitMqSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.ArrayList;
import java.util.List;

/** What the keys of queues and of brokers need. */
final class QueueNeeds implements RemarkRule {
    private static final String NO_FAILURE = "no message fails";
    private static final String ADD_FAILURE = "add poison, or a fault of consumers such as errors";
    private static final String ADD_FAULT = "add a fault of consumers";

    private static final List<Need<ServiceSpec>> OF_SERVICES = List.of(
            Need.of(
                    "balancer.health balancer.count balancer.zones balancer.assign",
                    service -> false,
                    "servers pull from one broker, which chooses none",
                    "choose a policy that pushes"),
            Need.of(
                    "servers.queue servers.discipline servers.overprovisioning servers.groups[].priority servers.groups[].backup holdsCore",
                    service -> false,
                    "each core is a consumer that handles one message at a time",
                    "choose a policy that pushes"));

    private static final List<Need<ServiceSpec>> OF_QUEUES = List.of(
            Need.of(
                    "keyNames",
                    service -> service.broker().orElseThrow() instanceof KafkaSpec kafka && !kafka.ignoreKeys(),
                    "only Kafka's producer hashes the names of keys",
                    "use kafka without ignoreKeys"),
            Need.of("poison", ServiceSpec::isConsumed, "the queue has no consumers", "add consumers"),
            Need.of("poison", QueueNeeds::isPoisoned, "it selects no message", "set share or at"),
            Need.of(
                    "consumers.callOrder",
                    service -> service.calls().calls().size() > 1,
                    "consumers make fewer than two calls",
                    "add calls"),
            Need.of(
                    "consumers.prefetch",
                    service -> !rabbit(service).autoAck(),
                    "with autoAck there is no limit",
                    "remove autoAck"));

    private static final List<Need<ServiceSpec>> OF_RABBITMQ = List.of(
            Need.of(
                    "prefetch autoAck requeue delivery-limit single-active-consumer heartbeat consumer_timeout networkRecoveryInterval",
                    ServiceSpec::isConsumed,
                    "the queue has no consumers",
                    "add consumers"),
            Need.of(
                    "prefetch requeue delivery-limit consumer_timeout",
                    service -> !rabbit(service).autoAck(),
                    "with autoAck the broker waits for no acknowledgement",
                    "remove autoAck"),
            Need.of("requeue", QueueNeeds::mayFail, NO_FAILURE, ADD_FAILURE),
            Need.of(
                    "overflow",
                    service -> rabbit(service).maxLength().isPresent(),
                    "the queue is never full",
                    "set max-length"),
            Need.of(
                    "durable",
                    service -> !service.contents().outages().isEmpty(),
                    "the broker is never down",
                    "add outages to a queue"),
            Need.of("heartbeat", QueueNeeds::isDisturbed, "no consumer ever falls silent", ADD_FAULT),
            new Need<>(
                    "max-length message-ttl expiration",
                    service -> !service.isConsumed() || rabbit(service).window() < Integer.MAX_VALUE,
                    "applies only while no consumer is connected: without a prefetch limit, consumers take every message at once",
                    "set prefetch without autoAck"));

    private static final List<Need<ServiceSpec>> OF_KAFKA = List.of(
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
                    QueueNeeds::isDisturbed,
                    "no consumer ever stops or falls silent",
                    ADD_FAULT),
            Need.of("maxAttempts backOff deadLetterTopic", QueueNeeds::mayFail, NO_FAILURE, ADD_FAILURE));

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            if (service.traffic().isEmpty()
                    && view.scenario().services().stream()
                            .noneMatch(each ->
                                    each.traffic().flatMap(TrafficSpec::keys).isPresent())) {
                view.remark(
                        service.key() + ".keyNames",
                        "each message that is published to it has a key of its own",
                        "set traffic.keys of the service that publishes, such as { uniform: 3 } for three names");
            }
            service.broker().ifPresent(broker -> {
                boolean queue = service.queue().isPresent();
                String prefix = service.key() + (queue ? "." : ".balancer.policy.")
                        + service.balancer().policy().provider().name() + ".";
                (queue ? OF_QUEUES : OF_SERVICES).forEach(need -> need.check(service, service.key() + ".", view));
                (broker instanceof KafkaSpec ? OF_KAFKA : OF_RABBITMQ)
                        .forEach(need -> need.check(service, prefix, view));
            });
        }
    }

    /** Finds groups with more members than partitions, which is right for standby consumers but often a mistake. */
    static List<Remark> idleConsumers(Scenario scenario) {
        List<Remark> remarks = new ArrayList<>();
        for (ServiceSpec service : scenario.services()) {
            if (service.broker().orElse(null) instanceof KafkaSpec kafka
                    && service.isConsumed()
                    && service.servers().containers().isEmpty()) {
                int members = service.servers().servers().stream()
                        .mapToInt(ServerSpec::cores)
                        .sum();
                int working = kafka.partitions() * (kafka.strategy() == KafkaSpec.Assignor.RANGE ? 1 : kafka.topics());
                if (members > working) {
                    remarks.add(new Remark(
                            service.serversKey(),
                            "has " + members + " consumers, of which only " + working
                                    + " can have a partition of Kafka",
                            "set partitions to at least " + members + ", unless the others are meant to stand by"));
                }
            }
        }
        return remarks;
    }

    private static RabbitMqSpec rabbit(ServiceSpec service) {
        return (RabbitMqSpec) service.broker().orElseThrow();
    }

    private static KafkaSpec kafka(ServiceSpec service) {
        return (KafkaSpec) service.broker().orElseThrow();
    }

    private static boolean isPoisoned(ServiceSpec service) {
        return service.contents()
                .poison()
                .filter(poison -> poison.share() > 0 || !poison.at().isEmpty())
                .isPresent();
    }

    private static boolean hasFaults(ServiceSpec service) {
        return service.servers().containers().isPresent()
                || !service.servers().faults().isEmpty();
    }

    private static boolean mayFail(ServiceSpec service) {
        return isPoisoned(service)
                || hasFaults(service)
                || !service.calls().calls().isEmpty();
    }

    private static boolean isDisturbed(ServiceSpec service) {
        return isPoisoned(service)
                || hasFaults(service)
                || service.servers().servers().stream()
                        .anyMatch(server -> !server.changes().equals(SpeedChanges.NONE));
    }
}
