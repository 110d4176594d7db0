package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.Vocabulary;

/** Offers RabbitMQ to scenarios. */
public final class RabbitMqProvider extends BrokerProvider<RabbitMqSpec> {
    public RabbitMqProvider() {
        super(
                "rabbitmq",
                "Servers pull from one queue, each up to its prefetch (a broker; simulated only)",
                "RabbitMQ's guides to consumers, prefetch, TTL, queue length and quorum queues",
                RabbitMqSpec.DEFAULTS);
    }

    @Override
    public String aboutQueue() {
        return "A queue of RabbitMQ.";
    }

    @Override
    public String example() {
        return "{ prefetch: 10 }";
    }

    @Override
    public Vocabulary vocabulary() {
        return RabbitMqVocabulary.ALL;
    }

    @Override
    protected Broker model(QueueParts parts, RabbitMqSpec spec) {
        return new RabbitMq(parts, spec);
    }
}
