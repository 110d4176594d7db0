package dev.drydock.turns;

import java.util.HashMap;
import java.util.Map;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/** Counters of a benchmark, from JMH's {@code @AuxCounters}, per operation. */
final class OwnCounts {
    private static final double ROUNDING = 1e-9;

    private OwnCounts() {}

    static Map<String, Double> of(BenchmarkParams benchmark, IterationResult result, Operations operations) {
        Map<String, Double> counts = new HashMap<>();
        Result<?> primary = result.getPrimaryResult();
        for (Result<?> secondary : result.getSecondaryResults().values()) {
            String name = secondary.getLabel();
            if (secondary instanceof ScalarResult) {
                // Results of profilers have other units.
                if (secondary.getScoreUnit().equals("#")) {
                    counts.put(name, operations.ofEach(secondary.getScore()));
                }
            } else if (secondary.getClass() == primary.getClass()
                    && !benchmark.getThreadGroupLabels().contains(name)) {
                double ratio = benchmark.getMode() == Mode.Throughput
                        ? secondary.getScore() / primary.getScore()
                        : primary.getScore() / secondary.getScore();
                counts.put(name, operations.ofEach(whole(ratio * operations.measured)));
            }
        }
        return counts;
    }

    /** Removes the rounding error caused by JMH's division by the time. */
    private static double whole(double count) {
        double nearest = Math.rint(count);
        return Math.abs(count - nearest) <= ROUNDING * nearest ? nearest : count;
    }
}
