package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import java.util.Objects;

/** A placement policy and its options. Two are equal if the names of their providers and their options are. */
public record PlacementSpec<O extends Record>(PlacementPolicyProvider<O> provider, O options) {

    /** Creates the policy for one fleet. */
    public PlacementPolicy create() {
        return provider.create(options);
    }

    public String name() {
        return provider.name();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PlacementSpec<?> that
                && provider.name().equals(that.provider.name())
                && options.equals(that.options);
    }

    @Override
    public int hashCode() {
        return Objects.hash(provider.name(), options);
    }

    /** Returns the name, followed by the options that differ from their defaults. */
    @Override
    public String toString() {
        return options.equals(provider.defaults()) ? provider.name() : provider.name() + " " + options;
    }
}
