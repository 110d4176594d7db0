package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The key {@code consumers.prefetch}: another place for {@code rabbitmq.prefetch}, where a list makes one variant of each value. */
final class RabbitMqPrefetch {
    static final String ABOUT = "The same as rabbitmq.prefetch. A list runs one variant for each.";

    static final Form<List<Integer>> FORM = new OneOrMoreForm<>(
            Forms.INTEGER.as(count -> RabbitMqSpec.DEFAULTS.withPrefetch(count).prefetch(), count -> count));

    private RabbitMqPrefetch() {}

    /** Returns one broker for each value of the key. */
    static List<PolicySpec<?>> variants(BrokerSpec broker, List<Integer> counts) {
        if (!(broker instanceof RabbitMqSpec rabbit)) {
            BrokerProvider<?> other = Brokers.of(broker);
            throw new IllegalArgumentException("consumers.prefetch "
                    + BrokerSettings.foreign(other, "prefetch", other.name() + ".")
                            .orElseThrow());
        }
        if (rabbit.prefetch() != 0) {
            throw new IllegalArgumentException("prefetch must be under either rabbitmq or consumers, not both");
        }
        return counts.stream()
                .<PolicySpec<?>>map(count -> Brokers.policy(rabbit.withPrefetch(count)))
                .toList();
    }

    /** Returns the values that are printed under the key; empty unless there are several. */
    static Optional<List<Integer>> written(ServiceSpec queue) {
        List<Integer> counts = queue.balancer().policies().stream()
                .flatMap(policy ->
                        policy.options() instanceof RabbitMqSpec rabbit ? Stream.of(rabbit.prefetch()) : Stream.empty())
                .toList();
        return Optional.of(counts).filter(all -> all.size() > 1);
    }

    /** Returns the settings of a queue's broker without what is printed under the key. */
    static BrokerSpec remainder(ServiceSpec queue) {
        BrokerSpec broker = queue.broker().orElseThrow();
        return broker instanceof RabbitMqSpec rabbit && written(queue).isPresent() ? rabbit.withPrefetch(0) : broker;
    }
}
