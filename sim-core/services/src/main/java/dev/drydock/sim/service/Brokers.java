package dev.drydock.sim.service;

import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.queue.kafka.KafkaProvider;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqProvider;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import java.util.List;

/** The list of all kinds of brokers. */
public final class Brokers {
    /** In the order of their keys in the manual. */
    public static final List<BrokerProvider<?>> ALL = List.of(new RabbitMqProvider(), new KafkaProvider());

    private Brokers() {}

    /** Returns the kind of broker that has these settings. */
    public static BrokerProvider<?> of(BrokerSpec spec) {
        for (BrokerProvider<?> provider : ALL) {
            if (provider.type().isInstance(spec)) {
                return provider;
            }
        }
        throw new IllegalStateException(spec.system() + " must be listed in Brokers.ALL");
    }

    /** Returns a broker in the place of a policy. */
    public static PolicySpec<?> policy(BrokerSpec spec) {
        return of(spec).policy(spec);
    }
}
