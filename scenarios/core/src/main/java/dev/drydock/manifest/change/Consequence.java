package dev.drydock.manifest.change;

import java.util.List;

/**
 * The effect of a change on one workload.
 *
 * @param keys the changed keys that cause the effect
 * @param note advice; empty if there is none
 */
public record Consequence(String workload, DeployEffect effect, List<String> keys, String note) {
    public Consequence {
        keys = List.copyOf(keys);
    }
}
