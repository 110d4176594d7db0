package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * History of benchmarks from a results file: a curve for each quantity of each benchmark, with its steps.
 *
 * @param curves by benchmark; for each one first the times, then the counts by name
 * @param results number of results
 * @param warning about skipped lines
 */
public record ResultHistory(List<Curve> curves, int results, Optional<String> warning) {
    private static final Comparator<Benchmark> ORDER = Comparator.comparing(Benchmark::name)
            .thenComparing(Benchmark::mode)
            .thenComparing(benchmark -> benchmark.params().toString());

    public ResultHistory {
        curves = List.copyOf(curves);
    }

    /**
     * Reads a results file.
     *
     * @param margin smaller steps of time are ignored; 0.03 is 3 percent
     * @param wanted selects benchmarks
     * @throws InputException if it is not a results file
     */
    public static ResultHistory read(Path file, double margin, Predicate<Benchmark> wanted) {
        Collector collector = new Collector(wanted);
        Optional<String> warning = ResultFile.read(file, collector::add);
        List<Curve> curves = collector.levels.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(ORDER))
                .flatMap(benchmark -> benchmark.getValue().entrySet().stream())
                .toList()
                .parallelStream()
                .flatMap(quantity -> quantity.getValue().curves(quantity.getKey(), margin).stream())
                .toList();
        return new ResultHistory(curves, collector.results, warning);
    }

    private static final class Collector {
        private final Predicate<Benchmark> wanted;
        private final Map<Benchmark, SortedMap<String, Levels>> levels = new HashMap<>();

        /** The older and the newer build of each result so far. */
        private final Map<Benchmark, List<List<String>>> compared = new HashMap<>();

        /** The first name of each build, by its stem. */
        private final Map<String, List<String>> names = new HashMap<>();

        private int results;

        private Collector(Predicate<Benchmark> wanted) {
            this.wanted = wanted;
        }

        void add(ComparedBenchmark result) {
            if (!wanted.test(result.benchmark())) {
                return;
            }
            results++;
            SortedMap<String, Levels> quantities = levels.computeIfAbsent(
                    result.benchmark(),
                    benchmark -> new TreeMap<>(Comparator.comparing((String name) -> !name.equals(Curve.TIME))
                            .thenComparing(Comparator.naturalOrder())));
            String oldBuild = firstName(result.oldBuild());
            String newBuild = firstName(result.newBuild());
            Map<String, Change> times = new TreeMap<>();
            result.time().ifPresent(time -> times.put(Curve.TIME, time));
            result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
            times.values()
                    .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                            || time.verdict() == BuildVerdict.NOT_CHECKED);
            Benchmark benchmark = result.benchmark();
            List<List<String>> earlier = compared.computeIfAbsent(benchmark, any -> new ArrayList<>());
            times.forEach((quantity, time) -> ((TimeLevels)
                            quantities.computeIfAbsent(quantity, any -> TimeLevels.after(earlier, benchmark)))
                    .add(oldBuild, newBuild, result.at(), time));
            earlier.add(List.of(oldBuild, newBuild));
            quantities.forEach((quantity, known) -> {
                if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                    timed.addUntimed(oldBuild, newBuild);
                } else if (known instanceof CountLevels counted
                        && !result.counts().containsKey(counted.name())) {
                    counted.addGap();
                }
            });
            int jdk = ComparedBenchmark.jdk(result.machine()).orElse(0);
            result.counts()
                    .forEach((name, count) -> ((CountLevels) quantities.computeIfAbsent(
                                    Curve.isTime(name) ? "counted " + name : name,
                                    any -> new CountLevels(benchmark, name)))
                            .add(oldBuild, newBuild, result.at(), jdk, count, result.hasFewPairs()));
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
