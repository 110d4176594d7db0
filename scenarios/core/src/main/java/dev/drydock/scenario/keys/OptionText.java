package dev.drydock.scenario.keys;

import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import java.util.List;

/**
 * Description of one option of a policy.
 *
 * @param value the default, as written in a scenario file
 */
public record OptionText(String name, String value, String about) {

    /** Returns the options of a policy, in their order. */
    public static List<OptionText> of(PolicyProvider<?> provider) {
        return OptionKeys.texts(provider.defaults());
    }

    /** Returns the options of a placement policy, in their order. */
    public static List<OptionText> of(PlacementPolicyProvider<?> provider) {
        return OptionKeys.texts(provider.defaults());
    }
}
