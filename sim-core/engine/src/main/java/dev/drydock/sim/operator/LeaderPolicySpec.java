package dev.drydock.sim.operator;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import java.util.Objects;

/** A leader policy and its options. Two are equal if the names of their providers and their options are. */
public record LeaderPolicySpec<O extends Record>(LeaderPolicyProvider<O> provider, O options) {
    /** The default, for which machines send no reports and shards have no operator. */
    public static final LeaderPolicySpec<NoOptions> NONE = new LeaderPolicySpec<>(new None(), new NoOptions());

    /** The options of {@link #NONE}. */
    public record NoOptions() {}

    private static final class None extends Described<NoOptions> implements LeaderPolicyProvider<NoOptions> {
        None() {
            super("none", "leaders stay where elections put them", "the baseline of comparisons", new NoOptions());
        }

        @Override
        public LeaderPolicy create(NoOptions options) {
            return (round, random) -> {};
        }
    }

    /** Creates the policy for one trial. */
    public LeaderPolicy create() {
        return provider.create(options);
    }

    public String name() {
        return provider.name();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LeaderPolicySpec<?> that && name().equals(that.name()) && options.equals(that.options);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name(), options);
    }

    @Override
    public String toString() {
        return name() + " " + options;
    }
}
