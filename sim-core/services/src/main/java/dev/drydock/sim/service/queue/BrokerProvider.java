package dev.drydock.sim.service.queue;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.PolicySpec;

/**
 * One kind of broker: its name in scenario files, its settings and its model. It is offered wherever a policy can be named, so that
 * pulling and pushing are compared on the same requests.
 *
 * @param <S> the record of its settings
 */
public abstract class BrokerProvider<S extends Record & BrokerSpec> extends Described<S> implements PolicyProvider<S> {
    protected BrokerProvider(String name, String summary, String source, S defaults) {
        super(name, summary, source, defaults);
    }

    /** Returns the description of its key under {@code queues}: a sentence with its full stop. */
    public abstract String aboutQueue();

    /** Returns an example of its settings in YAML, such as <code>{ prefetch: 10 }</code>. */
    public abstract String example();

    /** Returns the names under which users of the real system know its settings. */
    public abstract Vocabulary vocabulary();

    /** Creates the model of one queue. */
    protected abstract Broker model(QueueParts parts, S spec);

    /** Returns the class of its settings. */
    @SuppressWarnings("unchecked") // Records are final.
    public final Class<S> type() {
        return (Class<S>) defaults().getClass();
    }

    /** Creates the broker of a queue whose settings are of this kind. */
    public final Broker broker(QueueParts parts) {
        return model(parts, type().cast(parts.spec().broker().orElseThrow()));
    }

    /** Returns settings of this kind in the place of a policy. */
    public final PolicySpec<S> policy(BrokerSpec spec) {
        return new PolicySpec<>(this, type().cast(spec));
    }

    @Override
    public final Weights weights(S options) {
        return Weights.IGNORED;
    }

    @Override
    public final Policy create(S options, Setup setup) {
        throw new IllegalArgumentException(
                name() + " is a broker: it has no policy that chooses a server for each request");
    }
}
