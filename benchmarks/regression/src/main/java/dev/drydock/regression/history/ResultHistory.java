package dev.drydock.regression.history;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.regression.history.Levels.Level;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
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
        List<Curve> curves = collector.lines(margin).parallelStream()
                .map(line -> curve(line, margin))
                .toList();
        return new ResultHistory(curves, collector.results, warning);
    }

    private static Curve curve(Line line, double margin) {
        double[] values = Levels.searched(line.levels);
        List<Point> points = line.levels.stream().map(Level::point).toList();
        boolean unclear =
                line.levels.stream().anyMatch(each -> Math.abs(each.point().value() / each.searched() - 1) > margin);
        boolean isTime = Curve.isTime(line.quantity);
        List<Step> steps = isTime
                ? NoisySteps.ofTimes(values, margin)
                : CountSteps.of(values, CountSteps.tolerance(line.benchmark, line.quantity));
        boolean unsettled = isTime && (unclear || Steps.mayHide(values, steps, margin));
        return new Curve(line.benchmark, line.quantity, line.reference, points, steps, unsettled);
    }

    /** A curve without its steps. */
    private record Line(Benchmark benchmark, String quantity, String reference, List<Level> levels) {}

    private static final class Collector {
        private final Predicate<Benchmark> wanted;
        private final Map<Benchmark, SortedMap<String, Levels>> levels = new HashMap<>();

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
            times.forEach((quantity, time) -> quantities
                    .computeIfAbsent(quantity, name -> new Levels())
                    .addTime(oldBuild, newBuild, result.at(), time));
            result.counts()
                    .forEach((name, count) -> quantities
                            .computeIfAbsent(Curve.isTime(name) ? "counted " + name : name, any -> new Levels())
                            .addCount(
                                    oldBuild,
                                    newBuild,
                                    result.at(),
                                    result.machine(),
                                    count,
                                    CountSteps.tolerance(result.benchmark(), name)));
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

        List<Line> lines(double margin) {
            List<Line> lines = new ArrayList<>();
            levels.keySet().stream()
                    .sorted(ORDER)
                    .forEach(benchmark -> levels.get(benchmark)
                            .forEach((quantity, scales) -> scales.byReference(margin)
                                    .forEach((reference, scale) ->
                                            lines.add(new Line(benchmark, quantity, reference, scale)))));
            return lines;
        }
    }
}
