package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Results of one benchmark that continue each other. */
final class ResultSeries {
    private final Benchmark benchmark;
    private final SortedMap<String, Levels> quantities = new TreeMap<>(
            Comparator.comparing((String name) -> !name.equals(Curve.TIME)).thenComparing(Comparator.naturalOrder()));

    private final List<Comparison> compared = new ArrayList<>();

    /** By their older and newer build. */
    private final Map<List<String>, Comparison> latest = new HashMap<>();

    ResultSeries(Benchmark benchmark) {
        this.benchmark = benchmark;
    }

    /** Adds a result, whose builds have these names in the history. */
    void add(String oldBuild, String newBuild, ComparedBenchmark result) {
        Comparison comparison = comparisonOf(oldBuild, newBuild);
        Map<String, Change> times = new TreeMap<>();
        result.time().ifPresent(time -> times.put(Curve.TIME, time));
        result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
        times.values()
                .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                        || time.verdict() == BuildVerdict.NOT_CHECKED);
        times.forEach((quantity, time) -> ((TimeLevels)
                        quantities.computeIfAbsent(quantity, any -> TimeLevels.after(compared, benchmark)))
                .add(comparison, result.at(), result.machine() + " " + result.flags(), time));
        compared.add(comparison);
        result.counts()
                .keySet()
                .forEach(name -> quantities.computeIfAbsent(
                        Curve.isTime(name) ? "counted " + name : name, _ -> new CountLevels(benchmark, name)));
        quantities.forEach((quantity, known) -> {
            if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                timed.addUntimed(comparison);
            } else if (known instanceof CountLevels counted) {
                counted.add(comparison, result);
            }
        });
    }

    /** A commit that comes back is measured again, but an equal jar may be a revert, unless it comes at once. */
    private Comparison comparisonOf(String oldBuild, String newBuild) {
        boolean isCommit = BuildNames.of(newBuild).checksum().isEmpty();
        return latest.merge(
                List.of(oldBuild, newBuild),
                new Comparison(oldBuild, newBuild, compared.size()),
                (earlier, next) -> isCommit || earlier.equals(compared.getLast()) ? earlier : next);
    }

    /** Returns the curves of all quantities. */
    Stream<Curve> curves(double margin) {
        return quantities.entrySet().stream().flatMap(each -> {
            List<Curve> curves = each.getValue().curves(each.getKey(), margin);
            return Stream.concat(
                    curves.stream().limit(1), curves.stream().skip(1).map(Curve::unlinked));
        });
    }
}
