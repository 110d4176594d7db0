package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Conditions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the benchmarks of a history that are measured in several ways side by side. Flags and the JDK may change along one curve.
 * But if the same two builds are timed under other conditions, that is no repetition, and each value of what differs has its own curves.
 */
final class Variations {
    private final Map<Timing, Set<Conditions>> timed = new HashMap<>();
    private final Set<Benchmark> withSeveralFlags = new HashSet<>();
    private final Set<Benchmark> withSeveralJdks = new HashSet<>();
    private boolean separates;

    private record Timing(Benchmark benchmark, String oldBuild, String newBuild) {}

    /** Takes note of a result, whose builds have these names in the history. */
    void add(String oldBuild, String newBuild, ComparedBenchmark result) {
        if (result.time().isEmpty()) {
            return;
        }
        Conditions now = result.conditions();
        Set<Conditions> all =
                timed.computeIfAbsent(new Timing(result.benchmark(), oldBuild, newBuild), any -> new HashSet<>(2));
        for (Conditions other : all) {
            if (!other.flags().equals(now.flags())) {
                withSeveralFlags.add(result.benchmark());
            } else if (other.jdk() != now.jdk()) {
                withSeveralJdks.add(result.benchmark());
            }
        }
        all.add(now);
    }

    /** Lets {@link #named} tell the conditions apart, once all results are added. Returns false if there are none. */
    boolean separate() {
        separates = !withSeveralFlags.isEmpty() || !withSeveralJdks.isEmpty();
        return separates;
    }

    /** Returns the benchmark of a result's curves. If it has several sets of them, their conditions are further parameters. */
    Benchmark named(ComparedBenchmark result) {
        Benchmark benchmark = result.benchmark();
        if (!separates) {
            return benchmark;
        }
        Conditions own = result.conditions();
        SortedMap<String, String> params = new TreeMap<>(benchmark.params());
        if (withSeveralFlags.contains(benchmark)) {
            params.put("JMH flags", own.flags().isEmpty() ? "none" : own.flags());
        }
        if (withSeveralJdks.contains(benchmark)) {
            params.put("Java version", own.jdk() == 0 ? "unknown" : String.valueOf(own.jdk()));
        }
        return new Benchmark(benchmark.name(), benchmark.mode(), params);
    }
}
