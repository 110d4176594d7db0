package dev.drydock.protocol.placement;

import dev.drydock.protocol.About;

/**
 * A mark on a machine that repels containers that do not tolerate it (Kubernetes, "Taints and Tolerations").
 *
 * @param value may be empty
 */
public record Taint(
        @About(value = "Key of the taint.", example = "gpu") String key,

        @About(value = "Value of the taint.", byDefault = "''")
        String value,

        @About(value = "NoSchedule, PreferNoSchedule or NoExecute.", byDefault = "NoSchedule")
        Effect effect) {

    /** The effect on containers that do not tolerate the taint. */
    public enum Effect {
        /** They are not placed there. */
        NO_SCHEDULE,
        /** They are placed there only if no other machine fits. */
        PREFER_NO_SCHEDULE,
        /** They are not placed there, and those already there are evicted. */
        NO_EXECUTE
    }
}
