package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.BuildOrder.Sorted;
import dev.drydock.regression.history.Doubt.Reason;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * History of benchmarks from a results file: a curve for each quantity of each benchmark, with its steps.
 *
 * @param benchmarks by name; only those with a curve
 * @param unmeasured those whose results have neither times nor counts
 * @param results number of results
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
        BuildOrder order = new BuildOrder();
        Map<Benchmark, List<SavedResult>> saved = new HashMap<>();
        Optional<String> warning = ResultFile.read(
                file,
                result -> saved.computeIfAbsent(result.benchmark(), _ -> new ArrayList<>())
                        .add(order.add(result)));
        Map<Benchmark, Sorted> branches = new HashMap<>();
        BuildOrder.Ordered ordered = order.sort(saved);
        ordered.benchmarks()
                .forEach((benchmark, sorted) -> Variations.split(benchmark, sorted.results())
                        .forEach((branch, own) -> branches.put(branch, new Sorted(own, sorted.certain()))));
        LaterBuilds later = new LaterBuilds(
                ordered.builds(),
                branches.values().stream().map(Sorted::results).toList());
        Map<Boolean, List<BenchmarkHistory>> empty =
                branches.keySet().stream().filter(wanted).sorted(ORDER).toList().parallelStream()
                        .map(branch -> history(branch, branches.get(branch), later, margin))
                        .collect(Collectors.partitioningBy(each -> each.curves().isEmpty()));
        return new ResultHistory(
                empty.get(false),
                empty.get(true).stream().map(BenchmarkHistory::benchmark).toList(),
                saved.keySet().stream()
                        .filter(wanted)
                        .mapToInt(each -> saved.get(each).size())
                        .sum(),
                warning);
    }

    private static BenchmarkHistory history(Benchmark branch, Sorted sorted, LaterBuilds later, double margin) {
        ResultSeries series = new ResultSeries(branch);
        sorted.results().forEach(series::add);
        later.after(sorted.results()).ifPresent(build -> series.add(new Doubt(Reason.MISSING, build)));
        if (!sorted.certain()) {
            series.add(new Doubt(Reason.UNORDERED, ""));
        }
        return series.history(margin);
    }
}
