package dev.drydock.scenario.keys;

import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.scenario.library.GrpcProvider;
import java.util.List;

/**
 * Description of one option of a policy.
 *
 * @param value the default as written in a scenario file, or an example if there is none
 */
public record OptionText(String name, String value, String about) {

    /** Returns the options of a policy, in their order. */
    public static List<OptionText> of(PolicyProvider<?> provider) {
        if (provider instanceof GrpcProvider) {
            return GrpcForm.KEYS.keys().stream()
                    .map(key -> new OptionText(key.name(), key.example(), key.about()))
                    .toList();
        }
        return OptionKeys.texts(provider.defaults());
    }

    /** Returns the options of a leader policy, in their order. */
    public static List<OptionText> of(LeaderPolicyProvider<?> provider) {
        return OptionKeys.texts(provider.defaults());
    }

    /** Returns the options of a placement policy, in their order. */
    public static List<OptionText> of(PlacementPolicyProvider<?> provider) {
        return OptionKeys.texts(provider.defaults());
    }
}
