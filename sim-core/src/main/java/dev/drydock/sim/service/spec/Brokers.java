package dev.drydock.sim.service.spec;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.List;

/** Offers brokers wherever a policy can be named, so that pulling and pushing are compared on the same requests. */
public final class Brokers {
    public static final PolicyProvider<RabbitMqSpec> RABBITMQ = new Provider<>(
            "rabbitmq",
            "Servers pull from one queue, each up to its prefetch (a broker; simulated only)",
            "RabbitMQ's guides to consumers, prefetch, TTL, queue length and quorum queues",
            RabbitMqSpec.DEFAULTS);

    public static final PolicyProvider<KafkaSpec> KAFKA = new Provider<>(
            "kafka",
            "Servers pull from the partitions that their group assigns to them (a broker; simulated only)",
            "Apache Kafka's Java clients: BuiltInPartitioner and ConsumerConfig",
            KafkaSpec.DEFAULTS);

    public static final List<PolicyProvider<?>> ALL = List.of(KAFKA, RABBITMQ);

    private Brokers() {}

    private record Provider<O extends Record & BrokerSpec>(String name, String summary, String source, O defaults)
            implements PolicyProvider<O> {
        @Override
        public Weights weights(O options) {
            return Weights.IGNORED;
        }

        @Override
        public Policy create(O options, Setup setup) {
            throw new IllegalArgumentException(
                    name + " is a broker: it has no policy that chooses a server for each request");
        }
    }

    /** Returns a broker in the place of a policy. */
    public static PolicySpec<?> policy(BrokerSpec broker) {
        return switch (broker) {
            case RabbitMqSpec rabbit -> new PolicySpec<>(RABBITMQ, rabbit);
            case KafkaSpec kafka -> new PolicySpec<>(KAFKA, kafka);
        };
    }
}
