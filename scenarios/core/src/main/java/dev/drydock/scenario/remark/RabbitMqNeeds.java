package dev.drydock.scenario.remark;

import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** What the settings of RabbitMQ need. */
final class RabbitMqNeeds extends BrokerNeeds {
    private static final List<Need<ServiceSpec>> OF_KEYS = List.of(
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
            Need.of("requeue", BrokerNeeds::mayFail, NO_FAILURE, ADD_FAILURE),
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
            Need.of("heartbeat", BrokerNeeds::isDisturbed, "no consumer ever falls silent", ADD_FAULT),
            new Need<>(
                    "max-length message-ttl expiration",
                    service -> !service.isConsumed() || rabbit(service).limitsDeliveries(),
                    "applies only while no consumer is connected: without a prefetch limit, consumers take every message at once",
                    "set prefetch without autoAck"));

    @Override
    boolean concerns(BrokerSpec broker) {
        return broker instanceof RabbitMqSpec;
    }

    @Override
    List<Need<ServiceSpec>> ofKeys() {
        return OF_KEYS;
    }

    @Override
    Optional<Remark> scaling(String key, QueueTarget target, List<BrokerSpec> brokers) {
        List<RabbitMqSpec> queues =
                brokers.stream().map(RabbitMqSpec.class::cast).toList();
        if (queues.stream().allMatch(RabbitMqSpec::autoAck)) {
            return Optional.of(new Remark(
                    key,
                    "finds an empty queue: with autoAck, the broker hands over every message at once and forgets it",
                    "remove autoAck, and set a prefetch"));
        }
        if (queues.stream().allMatch(queue -> queue.autoAck() || queue.prefetch() == 0)) {
            return Optional.of(new Remark(
                    key,
                    target.count() == QueueTarget.Count.READY_MESSAGES
                            ? "finds hardly any ready message: without a prefetch, the running consumers take them"
                            : "adds replicas that get little of the backlog: without a prefetch, the running consumers have taken it",
                    "set a prefetch"));
        }
        return Optional.empty();
    }

    private static RabbitMqSpec rabbit(ServiceSpec service) {
        return (RabbitMqSpec) service.broker().orElseThrow();
    }
}
