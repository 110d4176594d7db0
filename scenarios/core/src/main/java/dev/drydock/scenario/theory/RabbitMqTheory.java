package dev.drydock.scenario.theory;

import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.stats.queueing.QueueModel;
import dev.drydock.stats.queueing.RoundRobin;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.commons.math3.util.FastMath;

/** The queues with an exact solution that RabbitMQ can be equivalent to. */
final class RabbitMqTheory extends BrokerTheory {
    /** A prefetch counts as unlimited if a consumer would hold as many messages at most this share of the time. */
    private static final double RARELY = 1e-3;

    RabbitMqTheory(Farm farm) {
        super(farm);
    }

    @Override
    Optional<KnownQueue> equivalent(BrokerSpec broker, boolean hasKeys) {
        return broker instanceof RabbitMqSpec rabbit ? rabbitMq(rabbit) : Optional.empty();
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
}
