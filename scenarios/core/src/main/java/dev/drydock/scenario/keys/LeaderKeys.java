package dev.drydock.scenario.keys;

import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.operator.LeaderPolicySpec;
import dev.drydock.sim.operator.LeadersSpec;
import java.util.List;

/** The keys under {@code nodes.group.shards.leaders}. */
final class LeaderKeys {
    private LeaderKeys() {}

    static Form<LeadersSpec> form(Protocols protocols) {
        RecordForm<LeadersSpec.Rounds> rounds = OptionKeys.of(LeadersSpec.Rounds.class);
        return RecordForm.<LeadersSpec>of("a map such as { policy: equal-counts }")
                .key(
                        "policy",
                        new OneOrMoreForm<>(policy(protocols)),
                        LeadersSpec.NONE.policies(),
                        "How leaders are moved; `drydock list leader-policies` lists all. A list runs one variant for each.",
                        LeadersSpec::policies)
                .including(rounds, LeadersSpec::rounds)
                .build(map -> new LeadersSpec(map.the("policy"), rounds.build().apply(map)));
    }

    private static Form<LeaderPolicySpec<?>> policy(Protocols protocols) {
        List<PlugIn<LeaderPolicySpec<?>>> plugIns = protocols.leaderPolicies().values().stream()
                .map(LeaderKeys::plugIn)
                .toList();
        return new NamedForm<>(
                "leader policy",
                new ChoiceForm<>(
                        "a leader policy",
                        "equal-counts or { by-load: { tolerance: 20% } }",
                        PlugIn.alternatives(
                                "a leader policy", plugIns, LeaderPolicySpec::name, LeaderPolicySpec::options)));
    }

    @SuppressWarnings("unchecked") // The options are read in the form of the provider's own record.
    private static <O extends Record> PlugIn<LeaderPolicySpec<?>> plugIn(LeaderPolicyProvider<O> provider) {
        return new PlugIn<>(provider.name(), provider.summary(), provider.defaults(), options -> {
            if (provider.create((O) options) == null) {
                throw new IllegalArgumentException(
                        "create() of " + provider.name() + " must return a policy, not null");
            }
            return new LeaderPolicySpec<>(provider, (O) options);
        });
    }
}
