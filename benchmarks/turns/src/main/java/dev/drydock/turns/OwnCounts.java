package dev.drydock.turns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/** Counters of a benchmark, from JMH's {@code @AuxCounters}, per operation. */
final class OwnCounts {
    private static final double ROUNDING = 1e-9;

    private OwnCounts() {}

    /** Divides each count among the operations of the workers that have it. */
    static Map<String, Double> of(BenchmarkParams benchmark, List<WorkerTurn> workers, Operations operations) {
        Map<String, Double> counts = new HashMap<>();
        Map<String, Double> done = new HashMap<>();
        for (WorkerTurn worker : workers) {
            totals(benchmark, worker).forEach((name, count) -> {
                counts.merge(name, count, Double::sum);
                done.merge(name, worker.all(), Double::sum);
            });
        }
        counts.replaceAll((name, count) -> operations.count(count, done.get(name)));
        return counts;
    }

    private static Map<String, Double> totals(BenchmarkParams benchmark, WorkerTurn worker) {
        Map<String, Double> totals = new HashMap<>();
        List<Result<?>> results = new ArrayList<>();
        worker.results().forEach(results::add);
        Result<?> primary = results.get(0);
        // In a group, the score of the worker's method comes second. A counter may have the same name.
        for (Result<?> result : results.subList(PartTimes.isGroup(benchmark) ? 2 : 1, results.size())) {
            String name = result.getLabel();
            if (result instanceof ScalarResult) {
                totals.put(name, result.getScore());
            } else {
                double ratio = benchmark.getMode() == Mode.Throughput
                        ? result.getScore() / primary.getScore()
                        : primary.getScore() / result.getScore();
                totals.put(name, whole(ratio * worker.measured()));
            }
        }
        return totals;
    }

    /** Removes the rounding error caused by JMH's division by the time. */
    private static double whole(double count) {
        double nearest = Math.rint(count);
        return Math.abs(count - nearest) <= ROUNDING * nearest ? nearest : count;
    }
}
