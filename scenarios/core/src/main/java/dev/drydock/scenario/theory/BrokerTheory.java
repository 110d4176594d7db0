package dev.drydock.scenario.theory;

import dev.drydock.engine.server.Discipline;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.stats.queueing.QueueModel;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Finds the queue with an exact solution that a broker and its consumers are equivalent to. */
abstract class BrokerTheory {
    /** Timeouts are ignored if they are at least this many times the mean time that they limit. */
    private static final int AMPLE = 20;

    final Farm farm;
    final int consumers;

    /** Takes the service as if it had no broker. */
    BrokerTheory(Farm farm) {
        this.farm = farm;
        this.consumers = farm.servers() * farm.cores();
    }

    /** Returns the equivalent queue; empty if there is none, or no theory of this kind of broker. */
    static Optional<KnownQueue> of(Farm farm, BrokerSpec broker, boolean hasKeys) {
        if (farm.discipline() != Discipline.FIFO) {
            return Optional.empty();
        }
        return Stream.of(new RabbitMqTheory(farm), new KafkaTheory(farm))
                .flatMap(theory -> theory.equivalent(broker, hasKeys).stream())
                .findFirst();
    }

    /** Returns the equivalent queue; empty if there is none, or the broker is of another kind. */
    abstract Optional<KnownQueue> equivalent(BrokerSpec broker, boolean hasKeys);

    /** Returns true if a timeout may end while a consumer works on this number of messages, or on the usual backlog. */
    final boolean isShort(long timeout, int messages) {
        double backlog = farm.load() < 1 ? 1 / (1 - farm.load()) : messages;
        return timeout < AMPLE * farm.meanService() * (messages == 1 ? backlog : Math.min(messages, backlog));
    }

    final Farm shaped(int servers, int cores, OptionalInt queue) {
        return new Farm(
                farm.process(), farm.work(), servers, cores, farm.speed(), queue, Discipline.FIFO, farm.balancer());
    }

    final KnownQueue known(QueueModel model) {
        return new KnownQueue(model, farm.arrivals(), true);
    }
}
