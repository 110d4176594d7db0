package dev.drydock.scenario.theory;

import dev.drydock.engine.server.Discipline;
import dev.drydock.sim.service.queue.kafka.Assignors;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.KafkaSpec;
import dev.drydock.sim.service.spec.RabbitMqSpec;
import dev.drydock.stats.queueing.MeanOnly;
import dev.drydock.stats.queueing.QueueModel;
import dev.drydock.stats.queueing.RoundRobin;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.commons.math3.util.FastMath;

/** Finds the queue with an exact solution that a broker and its consumers are equivalent to. */
final class BrokerTheory {
    /** A prefetch counts as unlimited if a consumer would hold as many messages at most this share of the time. */
    private static final double RARELY = 1e-3;

    /** Timeouts are ignored if they are at least this many times the mean time that they limit. */
    private static final int AMPLE = 20;

    private final Farm farm;
    private final int consumers;

    /** Takes the service as if it had no broker. */
    BrokerTheory(Farm farm) {
        this.farm = farm;
        this.consumers = farm.servers() * farm.cores();
    }

    Optional<KnownQueue> of(BrokerSpec broker, boolean hasKeys) {
        if (farm.discipline() != Discipline.FIFO) {
            return Optional.empty();
        }
        return switch (broker) {
            case RabbitMqSpec rabbit -> rabbitMq(rabbit);
            case KafkaSpec kafka ->
                hasKeys && kafka.partitions() > 1
                        ? Optional.empty()
                        : kafka(kafka).map(this::known);
        };
    }

    private Optional<KnownQueue> rabbitMq(RabbitMqSpec rabbit) {
        if (rabbit.expires() || rabbit.singleActiveConsumer() || isShort(rabbit.consumerTimeoutNanos(), 1)) {
            return Optional.empty();
        }
        if (rabbit.maxLength().isPresent()) {
            return limited(rabbit, rabbit.maxLength().get());
        }
        if (rabbit.window() == 1 || consumers == 1) {
            return new SingleServer(shaped(1, consumers, OptionalInt.empty()), 1)
                    .model()
                    .map(this::known);
        }
        if (!farm.isPoisson() || !farm.isExponential() || farm.load() >= 1) {
            return Optional.empty();
        }
        QueueModel inTurn = new RoundRobin(farm.arrivals(), farm.serviceRate(), consumers);
        double busy = inTurn.meanWait().orElseThrow() / inTurn.meanSojourn();
        return Optional.of(known(inTurn)).filter(any -> FastMath.pow(busy, rabbit.window()) <= RARELY);
    }

    /** Dropping the head loses as many messages as refusing new ones, but the others wait less. */
    private Optional<KnownQueue> limited(RabbitMqSpec rabbit, int length) {
        boolean dropsHead = rabbit.overflow() == RabbitMqSpec.Overflow.DROP_HEAD;
        if (rabbit.window() > 1 || rabbit.type() != RabbitMqSpec.Type.CLASSIC || length == 0) {
            return Optional.empty();
        }
        return new SingleServer(shaped(1, consumers, OptionalInt.of(length)), 1)
                .model()
                .map(model -> new KnownQueue(model, farm.arrivals(), !dropsHead));
    }

    /** Keys that are all different split the arrivals at random. A consumer of several partitions does not serve them in order. */
    private Optional<QueueModel> kafka(KafkaSpec kafka) {
        List<List<Integer>> assigned = Assignors.assign(
                kafka.strategy(), kafka.topics(), kafka.partitions(), Collections.nCopies(consumers, List.of()));
        int each = assigned.getFirst().size();
        if ((kafka.ignoreKeys() && kafka.partitions() > 1)
                || isShort(kafka.maxPollIntervalNanos(), kafka.maxPollRecords())
                || assigned.stream().anyMatch(own -> own.size() != each)) {
            return Optional.empty();
        }
        return new SingleServer(shaped(consumers, 1, OptionalInt.empty()), consumers)
                .model()
                .map(model -> each == 1 ? model : new MeanOnly(model, model.name(), true));
    }

    /** Returns true if a timeout may end while a consumer works on this number of messages, or on the usual backlog. */
    private boolean isShort(long timeout, int messages) {
        double backlog = farm.load() < 1 ? 1 / (1 - farm.load()) : messages;
        return timeout < AMPLE * farm.meanService() * (messages == 1 ? backlog : Math.min(messages, backlog));
    }

    private Farm shaped(int servers, int cores, OptionalInt queue) {
        return new Farm(
                farm.process(), farm.work(), servers, cores, farm.speed(), queue, Discipline.FIFO, farm.balancer());
    }

    private KnownQueue known(QueueModel model) {
        return new KnownQueue(model, farm.arrivals(), true);
    }
}
