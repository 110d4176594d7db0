package dev.drydock.sim.service.spec;

import java.util.Optional;

/**
 * The settings of a message broker and its clients. A broker takes the place of a balancer and its policy: servers pull from it.
 * Each core of a server is one consumer, which handles one message at a time.
 */
public sealed interface BrokerSpec permits RabbitMqSpec, KafkaSpec {
    /** Returns the name of the system, such as {@code RabbitMQ}. */
    String system();

    /** Returns the name of the queue that gets its dead letters; empty if they are discarded. */
    Optional<String> deadLetters();

    /** Returns the number of partitions of all its topics; 0 if it has none. */
    default int allPartitions() {
        return 0;
    }
}
