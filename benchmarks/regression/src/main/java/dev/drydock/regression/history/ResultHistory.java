package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.Doubt.Reason;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * History of benchmarks from a results file: a curve for each quantity of each benchmark, with its steps.
 *
 * @param benchmarks by name; only those with a curve
 * @param unmeasured those whose results have neither times nor counts
 * @param results the number behind the curves
 * @param warning about skipped lines
 */
public record ResultHistory(
        List<BenchmarkHistory> benchmarks, List<Benchmark> unmeasured, int results, Optional<String> warning) {
    private static final Comparator<Benchmark> ORDER = Comparator.comparing(Benchmark::name)
            .thenComparing(Benchmark::mode)
            .thenComparing(benchmark -> benchmark.params().toString());

    public ResultHistory {
        benchmarks = List.copyOf(benchmarks);
        unmeasured = List.copyOf(unmeasured);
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
        ResultFile.Contents contents = ResultFile.read(file);
        Map<Benchmark, List<SavedResult>> branches = new HashMap<>();
        SavedResult.of(contents.results()).stream()
                .collect(Collectors.groupingBy(each -> each.result().benchmark().plain()))
                .values()
                .forEach(own ->
                        branches.putAll(Variations.split(own.getFirst().result().benchmark(), own)));
        Places places = new Places(branches.values());
        LaterBuilds later = new LaterBuilds(places.builds(), branches);
        Map<Boolean, List<BenchmarkHistory>> empty =
                branches.keySet().stream().filter(wanted).sorted(ORDER).toList().parallelStream()
                        .map(branch -> history(branch, branches.get(branch), places, later, margin))
                        .collect(Collectors.partitioningBy(each -> each.curves().isEmpty()));
        return new ResultHistory(
                empty.get(false),
                empty.get(true).stream().map(BenchmarkHistory::benchmark).toList(),
                (int) empty.get(false).stream()
                        .flatMap(each -> branches.get(each.benchmark()).stream())
                        .map(SavedResult::line)
                        .distinct()
                        .count(),
                contents.warnings().stream().findFirst());
    }

    private static BenchmarkHistory history(
            Benchmark branch, List<SavedResult> own, Places places, LaterBuilds later, double margin) {
        Places.Placed placed = places.of(own);
        BenchmarkHistory history = new ResultSeries(branch, own, placed.places()).history(margin);
        Stream<Doubt> stopped = later.after(branch).stream().map(build -> new Doubt(Reason.MISSING, build));
        Stream<Doubt> unordered = placed.rivals().stream()
                .filter(rival -> !new ResultSeries(branch, own, rival.places())
                        .history(margin)
                        .blamesLike(history))
                .map(rival -> new Doubt(Reason.UNORDERED, rival.build()));
        return later.doubted(history)
                .with(Stream.concat(stopped, unordered.limit(1)).toList());
    }
}
