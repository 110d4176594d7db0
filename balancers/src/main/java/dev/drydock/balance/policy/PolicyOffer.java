package dev.drydock.balance.policy;

import dev.drydock.balance.metric.LoadMetric;
import dev.drydock.protocol.Described;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Base class of policy providers. Unless declared otherwise, a policy uses the current weights of servers and needs no
 * information beyond its own attempts.
 *
 * @param <O> the policy's options
 */
public abstract class PolicyOffer<O extends Record> extends Described<O> implements PolicyProvider<O> {
    private final BiFunction<O, Setup, Policy> create;
    private Function<O, Weights> weights = options -> Weights.CURRENT;
    private Function<O, List<Hears>> hears = options -> List.of();
    private boolean fixedShares;

    /**
     * Creates a provider.
     *
     * @param source authors, title, year, section
     */
    protected PolicyOffer(String name, String summary, String source, O defaults, BiFunction<O, Setup, Policy> create) {
        super(name, summary, source, defaults);
        this.create = create;
    }

    /** Declares how the policy uses weights, whatever its options. */
    protected final void weights(Weights use) {
        weights = options -> use;
    }

    /** Declares that the policy {@linkplain #hasFixedShares has fixed shares}. */
    final void fixedShares() {
        fixedShares = true;
    }

    /** Declares what information the policy needs, whatever its options. */
    protected final void hears(Hears what) {
        hears = options -> List.of(what);
    }

    /** Declares the policy's metric, which determines both. */
    protected final void measuredBy(Function<O, LoadMetric> metric) {
        weights = options -> metric.apply(options).weights();
        hears = options -> metric.apply(options).hears();
    }

    @Override
    public final Weights weights(O options) {
        return weights.apply(options);
    }

    @Override
    public boolean hasFixedShares() {
        return fixedShares;
    }

    @Override
    public List<Hears> hears(O options) {
        return hears.apply(options);
    }

    @Override
    public final Policy create(O options, Setup setup) {
        return create.apply(options, setup);
    }
}
