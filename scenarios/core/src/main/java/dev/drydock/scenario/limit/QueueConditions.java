package dev.drydock.scenario.limit;

import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Measures;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.service.queue.kafka.KafkaSpec;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Optional;

/** When the model of a broker could change an answer about its queue. */
final class QueueConditions {
    /** The least that RabbitMQ added to the time of a message, rounded down. */
    private static final double BROKER_NANOS = 2e6;

    /** A fetch that waits this long for the next message delays a retry noticeably. */
    private static final double QUIET_NANOS = 1e8;

    /** The default of the producer's buffer.memory. */
    private static final double BUFFER_BYTES = 32 << 20;

    private QueueConditions() {}

    static Optional<KafkaSpec> kafka(Situation at) {
        return broker(at).map(broker -> broker instanceof KafkaSpec kafka ? kafka : null);
    }

    static Optional<RabbitMqSpec> rabbit(Situation at) {
        return broker(at).map(broker -> broker instanceof RabbitMqSpec rabbit ? rabbit : null);
    }

    private static Optional<BrokerSpec> broker(Situation at) {
        return Optional.ofNullable(at.service()).flatMap(ServiceSpec::broker);
    }

    static boolean handsOn(Situation at) {
        Optional<String> next = broker(at).flatMap(BrokerSpec::deadLetters);
        return at.own(QueueMeasures.DEAD_LETTERS) > 0
                && at.asksOfLosses()
                && at.services().stream()
                        .anyMatch(each -> next.equals(Optional.of(each.name()))
                                && (each.isConsumed()
                                        || each.broker()
                                                .flatMap(BrokerSpec::deadLetters)
                                                .isPresent()));
    }

    static boolean timesOut(Situation at) {
        return rabbit(at)
                        .filter(rabbit ->
                                !rabbit.autoAck() && at.own(QueueMeasures.AGE) >= rabbit.consumerTimeoutNanos())
                        .isPresent()
                && at.own(QueueMeasures.REDELIVERED) > 0
                && at.asksOfService();
    }

    static boolean timesOutInClassicQueue(Situation at) {
        return timesOut(at) && rabbit(at).orElseThrow().type() == RabbitMqSpec.Type.CLASSIC;
    }

    static boolean reachesDeliveryLimit(Situation at) {
        return rabbit(at)
                        .filter(rabbit -> rabbit.type() == RabbitMqSpec.Type.QUORUM
                                && rabbit.requeue()
                                && !rabbit.deliveryLimit().equals(Optional.of(-1)))
                        .isPresent()
                && at.own(QueueMeasures.DEAD_LETTERS) > 0
                && failsHandlers(at)
                && at.asksOfService();
    }

    /** Returns true if messages come back because their handler fails, not only because their consumer goes. */
    private static boolean failsHandlers(Situation at) {
        ServiceSpec queue = at.service();
        return at.own(QueueMeasures.REDELIVERED) > 0
                && (queue.contents()
                                .poison()
                                .filter(poison -> poison.crashForNanos().isEmpty())
                                .isPresent()
                        || queue.servers().faults().stream()
                                .anyMatch(fault -> fault.trouble() instanceof Trouble.Errors
                                        || fault.trouble() instanceof Trouble.Sinkhole)
                        || at.services().stream()
                                .anyMatch(callee -> queue.targets().contains(callee.name())
                                        && at.mean(at.prefix(callee) + Measures.ERRORS) > 0));
    }

    /** Poison that is tried for ever blocks its partition either way. */
    static boolean retriesOnQuietTopic(Situation at) {
        return kafka(at)
                        .filter(kafka -> kafka.backOffNanos() < QUIET_NANOS
                                && kafka.maxAttempts()
                                        .map(most -> most > 1)
                                        .orElse(at.service().contents().poison().isEmpty())
                                && at.own(Measures.ARRIVALS) * QUIET_NANOS / 1e9
                                        < Math.min(consumers(at), kafka.allPartitions()))
                        .isPresent()
                && failsHandlers(at)
                && at.asks(
                        Measures.SOJOURN,
                        Measures.WAIT,
                        QueueMeasures.AGE,
                        QueueMeasures.CATCH_UP,
                        QueueMeasures.REDELIVERED);
    }

    private static int consumers(Situation at) {
        return at.service().servers().servers().stream()
                        .mapToInt(ServerSpec::cores)
                        .sum()
                * at.service()
                        .servers()
                        .containers()
                        .map(ContainerServers::replicas)
                        .orElse(1);
    }

    static boolean takesWholeBacklog(Situation at) {
        return rabbit(at)
                        .filter(rabbit -> !rabbit.limitsDeliveries() && !rabbit.singleActiveConsumer())
                        .isPresent()
                && at.service().isConsumed()
                && consumers(at) > 1
                && at.service().contents().backlog() + at.own(QueueMeasures.LENGTH_MAX) > consumers(at)
                && at.asksOfService();
    }

    static boolean fillsBuffer(Situation at) {
        return kafka(at)
                        .filter(kafka -> at.service().contents().outages().stream()
                                .anyMatch(outage -> Math.min(
                                                        ConnectionConditions.length(at, outage.at(), outage.lasting()),
                                                        (double) kafka.deliveryTimeoutNanos())
                                                / 1e9
                                                * at.own(Measures.ARRIVALS)
                                                * kafka.messageSize()
                                        > BUFFER_BYTES))
                        .isPresent()
                && at.asksOfService();
    }

    static boolean scalesToPartitions(Situation at) {
        int partitions = kafka(at).map(KafkaSpec::allPartitions).orElse(Integer.MAX_VALUE);
        return at.asks(Measures.REPLICAS)
                && at.autoscaler().filter(scaler -> scaler.max() > partitions).stream()
                        .flatMap(scaler -> scaler.queueTargets().stream())
                        .anyMatch(target -> target.count() == QueueTarget.Count.LIMITED_LAG
                                && at.own(QueueMeasures.LAG_MAX) >= (double) partitions * target.messages());
    }

    static boolean isAsFastAsBroker(Situation at) {
        return broker(at).isPresent() && at.service().balancer().latency().isEmpty() && at.movesLatency(BROKER_NANOS);
    }
}
