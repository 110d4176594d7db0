package dev.drydock.record;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How the variants of a run are compared with each other. The statistics are not part of the record; reports compute
 * them from the trials.
 *
 * @param key the setting in which the contenders differ, such as {@code services.api.balancer.policy}, or the settings of
 *     points, separated by commas; each combination of the other settings is a separate comparison
 * @param measure the measure by which they are ranked
 * @param baseline a contender with which all others are compared, in addition to the best one; empty for none
 * @param worst the contender at which the share of the gap is 0; empty for none
 * @param best the contender at which the share of the gap is 1; empty for none
 * @param references contenders that are included but not ranked
 */
public record Comparing(
        String key, String measure, String baseline, String worst, String best, List<String> references) {
    public Comparing {
        references = List.copyOf(references);
    }

    /** Returns the settings in which the contenders differ: one, unless they are points. */
    public List<String> keys() {
        return List.of(key.split(", ", -1));
    }

    /**
     * Returns the name of the contender with these settings: its value, the name of its point, or words such as {@code
     * count = 5, quorum = 3}.
     */
    public static String contender(List<String> keys, Map<String, String> settings) {
        if (keys.size() == 1 || keys.getFirst().equals(VariantNames.POINT)) {
            return settings.getOrDefault(keys.getFirst(), "as written");
        }
        return keys.stream()
                .map(each -> VariantNames.shortKey(keys, each) + " = " + VariantNames.shown(settings.get(each)))
                .collect(Collectors.joining(", "));
    }
}
