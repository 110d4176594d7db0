package dev.drydock.manifest.change;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules of a command that deploys changed files. */
interface DeployRules {
    /** Returns the rules of the command for a target. */
    static DeployRules by(Target target) {
        return switch (target) {
            case COMPOSE -> new ComposeUp();
            case SWARM -> new StackDeploy();
            case KUBERNETES -> new KubectlApply();
        };
    }

    /** The effect of a changed value on a workload. */
    DeployEffect of(Definition workload, String key);

    /** Advice about an effect; empty if there is none. */
    String note(Definition workload, DeployEffect effect);

    /**
     * The effect on a workload if another one is replaced.
     *
     * @return the key that causes the effect, and the effect; empty if there is none
     */
    default Optional<Map.Entry<String, DeployEffect>> whenReplaced(Definition workload, String other) {
        return Optional.empty();
    }

    /** Continues the advice if these keys are the cause; empty if there is nothing to add. */
    default String caveat(List<String> keys) {
        return "";
    }

    /** The name of a key for the user. */
    default String shown(String key) {
        return key;
    }
}
