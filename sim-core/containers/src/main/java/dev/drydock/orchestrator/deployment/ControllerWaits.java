package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures how long controllers hold back their own requests. */
public final class ControllerWaits {
    public static final String RATE_LIMITED = "controller.rateLimited";
    public static final String BACK_OFF = "controller.backOff";

    private final Map<String, Long> limited = new TreeMap<>();
    private final Map<String, Long> backOffs = new TreeMap<>();

    ControllerWaits() {}

    void rateLimited(String workload, long nanos) {
        limited.merge(workload, nanos, Long::sum);
    }

    void backedOff(String workload, long nanos) {
        backOffs.merge(workload, nanos, Math::max);
    }

    void clear() {
        limited.clear();
        backOffs.clear();
    }

    /** Adds the measures of a workload that has waited, with this prefix before their names. */
    void measure(String workload, String prefix, Map<String, Double> measures) {
        if (limited.containsKey(workload)) {
            measures.put(prefix + RATE_LIMITED, (double) limited.get(workload));
        }
        if (backOffs.containsKey(workload)) {
            measures.put(prefix + BACK_OFF, (double) backOffs.get(workload));
        }
    }

    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.time(
                                RATE_LIMITED,
                                "Held by the rate limit",
                                "Total time for which a Kubernetes controller waited for its rate limit to create or"
                                        + " delete pods, in trials where it did.")
                        .phrased("time for which the controller was rate limited"),
                Measure.time(
                                BACK_OFF,
                                "Longest back-off",
                                "Longest time for which a Kubernetes controller backed off before it created a pod"
                                        + " that a quota had refused, in trials where it did.")
                        .phrased("longest back-off of the controller"));
    }
}
