package dev.drydock.turns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/** Times that JMH's score hides: that of each method of a {@code @Group}, and the tail in {@code Mode.SampleTime}. */
final class PartTimes {
    private static final String TAIL = "p99";
    private static final double QUANTILE = 0.99;

    /** Samples of several turns are put together until there are this many, so that p99 is not the maximum. */
    private static final int SAMPLES = 200;

    /** Counts of the sampled times that no tail was reported for yet, by the name of the tail. */
    private final Map<String, SortedMap<Double, Long>> samples = new HashMap<>();

    /**
     * Returns the parts of a turn.
     *
     * @param elapsedNanos duration of the turn
     */
    List<Measured.Part> of(BenchmarkParams benchmark, IterationResult result, boolean warmup, double elapsedNanos) {
        List<Measured.Part> parts = new ArrayList<>();
        boolean tails = benchmark.getMode() == Mode.SampleTime && !warmup;
        if (!isGroup(benchmark)) {
            return tails ? List.of(tail(TAIL, benchmark, result.getPrimaryResult())) : parts;
        }
        for (String method : benchmark.getThreadGroupLabels()) {
            Result<?> own = result.getSecondaryResults().get(method);
            if (own != null) {
                // JMH keeps only the score of a method, which is busy throughout the turn.
                double nanos = nanos(benchmark, own.getScore());
                parts.add(new Measured.Part(method, nanos, Math.max(1, Math.round(elapsedNanos / nanos))));
                if (tails) {
                    parts.add(tail(method + " " + TAIL, benchmark, own));
                }
            }
        }
        return parts;
    }

    /** Returns true if the threads of a benchmark call different methods. */
    static boolean isGroup(BenchmarkParams benchmark) {
        return benchmark.getThreadGroupLabels().size() > 1;
    }

    private Measured.Part tail(String name, BenchmarkParams benchmark, Result<?> result) {
        SortedMap<Double, Long> counts = samples.computeIfAbsent(name, any -> new TreeMap<>());
        Iterator<Map.Entry<Double, Long>> fresh = result.getStatistics().getRawData();
        fresh.forEachRemaining(each -> counts.merge(each.getKey(), each.getValue(), Long::sum));
        long all = counts.values().stream().mapToLong(Long::longValue).sum();
        long below = 0;
        for (Map.Entry<Double, Long> each : counts.entrySet()) {
            below += each.getValue();
            if (all >= SAMPLES && (double) below >= QUANTILE * (double) all) {
                samples.remove(name);
                return new Measured.Part(name, nanos(benchmark, each.getKey()), 0);
            }
        }
        return new Measured.Part(name, Double.NaN, 0);
    }

    /** Returns the time of an operation for one of JMH's scores, which is a rate in throughput mode. */
    static double nanos(BenchmarkParams benchmark, double score) {
        double unit = (double) benchmark.getTimeUnit().toNanos(1);
        return benchmark.getMode() == Mode.Throughput ? unit / score : score * unit;
    }
}
