package dev.drydock.sim.service.queue.kafka;

import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.Vocabulary;

/** Offers Kafka to scenarios. */
public final class KafkaProvider extends BrokerProvider<KafkaSpec> {
    public KafkaProvider() {
        super(
                "kafka",
                "Servers pull from the partitions that their group assigns to them (a broker; simulated only)",
                "Apache Kafka's Java clients: BuiltInPartitioner and ConsumerConfig",
                KafkaSpec.DEFAULTS);
    }

    @Override
    public String aboutQueue() {
        return "Topics of Kafka with one consumer group.";
    }

    @Override
    public String example() {
        return "{ partitions: 12 }";
    }

    @Override
    public Vocabulary vocabulary() {
        return KafkaVocabulary.ALL;
    }

    @Override
    protected Broker model(QueueParts parts, KafkaSpec spec) {
        return new Kafka(parts, spec);
    }
}
