package dev.drydock.sim.cluster;

import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives the measures of a group their meaning over many shards. Those without one are left out, such as a single node's, and the
 * means per lost leader, which needless transfers would improve.
 */
final class MergedMeasures {
    private static final List<String> SUMS =
            List.of(Measures.ELECTIONS, Measures.SPLIT_VOTES, Measures.SNAPSHOTS_TAKEN, Measures.SNAPSHOTS_SENT);
    private static final List<String> OF_WORST = List.of(
            Measures.LEADERLESS_TOTAL,
            Measures.LEADERLESS_LONGEST,
            Measures.TERMS,
            Measures.FOLLOWER_LAG,
            Measures.FOLLOWER_LAG_AT_END,
            NodeResource.CPU.measure(NodeResource.MAX));

    private final boolean single;
    private final SortedMap<String, Double> values = new TreeMap<>();
    private final SortedMap<String, Double> unended = new TreeMap<>();

    /** With one group, all measures stay as they are. */
    MergedMeasures(int groups) {
        single = groups == 1;
    }

    /** Adds measures of one group. */
    void add(Map<String, Double> ofGroup) {
        ofGroup.forEach((name, value) -> {
            if (single || OF_WORST.contains(name)) {
                values.merge(name, value, Math::max);
            } else if (SUMS.contains(name)) {
                values.merge(name, value, Double::sum);
            }
        });
    }

    /** Adds times of one group that had not ended with the load. */
    void addUnended(Map<String, Double> ofGroup) {
        ofGroup.forEach((name, time) -> unended.merge(name, time, Math::max));
    }

    void measure(Map<String, Double> measures) {
        measures.putAll(values);
    }

    void censored(Map<String, Double> times) {
        unended.forEach((name, time) -> {
            if (single || values.containsKey(name)) {
                // Any shard whose period is open may yet become the worst.
                times.put(name, values.getOrDefault(name, time));
            }
        });
    }
}
