package dev.drydock.sim.service.spec;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.List;
import java.util.Objects;

/** A balancing policy and its options; equal to another of the same provider's name with equal options. */
public record PolicySpec<O extends Record>(PolicyProvider<O> provider, O options) {

    /** Creates the policy of one balancer. */
    public Policy create(Setup setup) {
        return provider.create(options, setup);
    }

    /** Returns the information it needs besides the outcome of its own attempts. */
    public List<Hears> hears() {
        return provider.hears(options);
    }

    /** Returns true if it declares that it reads the requests or the work at servers. */
    public boolean readsServers() {
        return hears().contains(Hears.REQUESTS) || hears().contains(Hears.WORK);
    }

    /** Returns the information that it gets from a balancer that has this information. */
    public InformationSpec sees(InformationSpec ofBalancer) {
        return provider.isOracle() ? InformationSpec.LIVE : ofBalancer;
    }

    /** Returns how it uses the weights of servers. */
    public Weights weights() {
        return provider.weights(options);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PolicySpec<?> that
                && provider.name().equals(that.provider.name())
                && options.equals(that.options);
    }

    @Override
    public int hashCode() {
        return Objects.hash(provider.name(), options);
    }

    /** Returns its name, and the options if they are not the defaults. */
    @Override
    public String toString() {
        return options.equals(provider.defaults()) ? provider.name() : provider.name() + " " + options;
    }
}
