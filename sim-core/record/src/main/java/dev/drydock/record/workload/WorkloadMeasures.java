package dev.drydock.record.workload;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The measures by which courses grade nodes, with the definitions of Maelstrom and of Jepsen's checker set-full. */
public final class WorkloadMeasures {
    public static final String SUCCESS_SHARE = "successShare";
    public static final String SERVER_MESSAGES = "serverMessagesPerOperation";
    public static final String STABLE_LATENCY = "stableLatency";
    public static final String STALE_VALUES = "staleValues";
    public static final String LOST_VALUES = "lostValues";

    private static final List<String> FIGURES = List.of("p50", "p95", "p99", "max");

    private WorkloadMeasures() {}

    /**
     * Adds the measures of any workload of guests. All three counts reach from the end of the warm-up to the end of the
     * trial, and so include the final reads.
     */
    public static void measure(long begun, long succeeded, long messages, Map<String, Double> measures) {
        if (begun > 0) {
            measures.put(SUCCESS_SHARE, succeeded / (double) begun);
            measures.put(SERVER_MESSAGES, messages / (double) begun);
        }
    }

    /** Adds the measures of a set, given the stable latencies of its values in any order. */
    static void measureSpread(long[] latencies, int stale, int lost, Map<String, Double> measures) {
        measures.put(STALE_VALUES, (double) stale);
        measures.put(LOST_VALUES, (double) lost);
        Arrays.sort(latencies);
        for (String figure : latencies.length == 0 ? List.<String>of() : FIGURES) {
            double share = figure.equals("max") ? 1 : Measures.percentileOf(figure) / 100;
            int rank = Math.min(latencies.length - 1, (int) (latencies.length * share));
            measures.put(STABLE_LATENCY + "." + figure, (double) latencies[rank]);
        }
    }

    /** Declares them. */
    public static List<Measure> all() {
        List<Measure> all = new ArrayList<>();
        all.add(Measure.share(
                        SUCCESS_SHARE,
                        "Operations that succeeded",
                        "Of libraries and programs: share of the operations, final reads included, that succeeded. A poll and its commit are one operation.")
                .preferring(Measure.Better.HIGHER)
                .phrased("share of operations that succeeded")
                .stated("%s of operations succeeded"));
        all.add(Measure.count(
                        SERVER_MESSAGES,
                        "Server messages per operation",
                        "Of libraries and programs: number of messages between servers, up to the end of the quiet"
                                + " ending, per operation that began, final reads included.")
                .phrased("number of messages between servers per operation")
                .with(traits -> traits.rank(235).kind(Traits.Kind.OCCASIONAL))
                .answering(44));
        all.add(stable("p50", "Median", "median").ranked(220).answering(42));
        all.add(stable("p95", "95th percentile of the", "95th percentile of the"));
        all.add(stable("p99", "99th percentile of the", "99th percentile of the"));
        all.add(stable("max", "Longest", "maximum").ranked(225));
        all.add(Measure.count(
                        STALE_VALUES,
                        "Stale values",
                        "Of broadcast and g-set: number of values that reached every node, with a stable latency above 0.")
                .phrased("number of stale values"));
        all.add(Measure.count(
                        LOST_VALUES,
                        "Lost values",
                        "Of broadcast, g-set and kafka: number of values that were acknowledged or read, also during"
                                + " the warm-up, and that some final read lacks (in kafka: all final polls).")
                .phrased("number of lost values")
                .with(traits -> traits.rank(215).kind(Traits.Kind.OCCASIONAL)));
        return Measure.group("Workloads", all.toArray(Measure[]::new));
    }

    private static Measure stable(String figure, String beginning, String phrase) {
        return Measure.time(
                        STABLE_LATENCY + "." + figure,
                        "Stable latency, " + figure,
                        beginning
                                + " time, in whole milliseconds, from the acknowledgement or first read of a value of broadcast or"
                                + " g-set to the start of the last read that lacked it. Lost values have none.")
                .phrased(phrase + " stable latency");
    }
}
