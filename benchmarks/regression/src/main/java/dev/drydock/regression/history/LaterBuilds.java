package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Conditions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Knows which build was measured after which. A benchmark that fails or is skipped saves no result, so only the other
 * benchmarks show that it lacks one.
 */
final class LaterBuilds {
    private final Map<Job, String> latest = new HashMap<>();
    private final Map<String, String> next = new HashMap<>();

    private record Job(Benchmark benchmark, Conditions conditions) {}

    /** Takes note of a result, whose newer build has this name in the history. */
    void add(String build, ComparedBenchmark result) {
        String previous = latest.put(new Job(result.benchmark(), result.conditions()), build);
        if (previous != null && !previous.equals(build)) {
            next.putIfAbsent(previous, build);
        }
    }

    /** Returns the first build that any benchmark went on to. */
    Optional<String> after(String build) {
        return Optional.ofNullable(next.get(build));
    }
}
