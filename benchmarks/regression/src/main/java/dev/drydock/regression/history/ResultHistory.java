package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ComparedBenchmark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * History of benchmarks from a results file: a curve for each quantity of each benchmark, with its steps.
 *
 * @param benchmarks by name; only those with a curve
 * @param results number of results
 * @param warning about skipped lines
 */
public record ResultHistory(List<BenchmarkHistory> benchmarks, int results, Optional<String> warning) {
    private static final Comparator<Benchmark> ORDER = Comparator.comparing(Benchmark::name)
            .thenComparing(Benchmark::mode)
            .thenComparing(benchmark -> benchmark.params().toString());

    public ResultHistory {
        benchmarks = List.copyOf(benchmarks);
    }

    /** Returns the curves of all benchmarks. */
    public List<Curve> curves() {
        return benchmarks.stream().flatMap(each -> each.curves().stream()).toList();
    }

    /**
     * Reads a results file.
     *
     * @param margin smaller steps of time are ignored; 0.03 is 3 percent
     * @param wanted selects benchmarks
     * @throws InputException if it is not a results file
     */
    public static ResultHistory read(Path file, double margin, Predicate<Benchmark> wanted) {
        Collector collector = new Collector(wanted, Map.of());
        Optional<String> warning = ResultFile.read(file, collector::add);
        Map<Integer, List<Benchmark>> forked = collector.forked();
        if (!forked.isEmpty()) {
            // Rare, and only known at the end. Nothing is kept from the first pass, because the file may have grown.
            collector = new Collector(wanted, forked);
            warning = ResultFile.read(file, collector::add);
        }
        LaterBuilds later = collector.later;
        List<BenchmarkHistory> benchmarks =
                collector.series.entrySet().stream().sorted(Map.Entry.comparingByKey(ORDER)).toList().parallelStream()
                        .map(each -> each.getValue().history(margin, later))
                        .filter(each -> !each.curves().isEmpty())
                        .toList();
        return new ResultHistory(benchmarks, collector.results, warning);
    }

    private static final class Collector {
        private final Predicate<Benchmark> wanted;
        private final Map<Integer, List<Benchmark>> branches;
        private final Map<Benchmark, Variations> variations = new HashMap<>();
        private final Map<Benchmark, ResultSeries> series = new HashMap<>();
        private final LaterBuilds later = new LaterBuilds();

        /** The first name of each build, by its stem. */
        private final Map<String, List<String>> names = new HashMap<>();

        private int lines;

        /** Those of the wanted benchmarks. The others only show which builds were measured. */
        private int results;

        /** @param branches what {@link #forked} returned in the first pass; empty in that pass */
        private Collector(Predicate<Benchmark> wanted, Map<Integer, List<Benchmark>> branches) {
            this.wanted = wanted;
            this.branches = branches;
        }

        /** Returns the branches of each result, by its number, if its benchmark has several. */
        Map<Integer, List<Benchmark>> forked() {
            Map<Integer, List<Benchmark>> forked = new HashMap<>();
            variations.forEach((benchmark, its) -> {
                if (its.hasForked()) {
                    its.numbers(benchmark)
                            .forEach((branch, numbers) ->
                                    numbers.forEach(number -> forked.computeIfAbsent(number, any -> new ArrayList<>())
                                            .add(branch)));
                }
            });
            return forked;
        }

        void add(ComparedBenchmark result) {
            String oldBuild = firstName(result.oldBuild());
            String newBuild = firstName(result.newBuild());
            boolean shown = wanted.test(result.benchmark());
            results += shown ? 1 : 0;
            lines++;
            if (branches.isEmpty()) {
                variations
                        .computeIfAbsent(result.benchmark(), any -> new Variations())
                        .add(lines, oldBuild, newBuild, result);
            }
            for (Benchmark branch : branches.getOrDefault(lines, List.of(result.benchmark()))) {
                later.add(branch, newBuild);
                if (shown) {
                    series.computeIfAbsent(branch, ResultSeries::new).add(oldBuild, newBuild, result);
                }
            }
        }

        private String firstName(String build) {
            List<String> known = names.computeIfAbsent(Build.stem(build), any -> new ArrayList<>());
            for (String name : known) {
                if (Build.isSameName(name, build)) {
                    return name;
                }
            }
            known.add(build);
            return build;
        }
    }
}
