package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.engine.balance.QueueWitness.Described;
import dev.drydock.record.Evidence;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.KafkaSpec;
import dev.drydock.sim.service.spec.RabbitMqSpec;
import java.util.Locale;

/** Introduces a queue to a witness. */
final class Introduction implements QueueWitness.Facts {
    private final Messages messages;

    private Introduction(Messages messages) {
        this.messages = messages;
    }

    /** Describes a queue to a witness, which then sees every step of its messages. */
    static void of(QueueParts parts, QueueWitness witness) {
        witness.begin(described(parts), new Introduction(parts.ledger().messages()));
        parts.ledger().watch(witness);
    }

    private static Described described(QueueParts parts) {
        BrokerSpec broker = parts.spec().broker().orElseThrow();
        String name = parts.spec().name();
        boolean delayed = !parts.latency().isNone();
        String deadLetters = broker.deadLetters().orElse(null);
        return switch (broker) {
            case RabbitMqSpec rabbit -> new Described(name, text(rabbit), 1, 0, rabbit.autoAck(), delayed, deadLetters);
            case KafkaSpec kafka ->
                new Described(name, text(kafka), kafka.topics(), kafka.partitions(), false, delayed, deadLetters);
        };
    }

    private static String text(RabbitMqSpec rabbit) {
        return rabbit.system() + ", " + rabbit.type().name().toLowerCase(Locale.ROOT) + " queue"
                + (rabbit.autoAck() ? ", autoAck" : rabbit.prefetch() > 0 ? ", prefetch " + rabbit.prefetch() : "");
    }

    private static String text(KafkaSpec kafka) {
        return kafka.system() + ", " + (kafka.topics() == 1 ? "" : kafka.topics() + " topics of ")
                + new Evidence(kafka.partitions(), "partition").words();
    }

    @Override
    public long serial(int message) {
        return messages.serial(message);
    }

    @Override
    public long published(int message) {
        return messages.published(message);
    }

    @Override
    public boolean isRedelivered(int message) {
        return messages.deliveries(message) > 1;
    }
}
