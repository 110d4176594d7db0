package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import java.util.ArrayList;
import java.util.Comparator;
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

    /** The older and the newer build of each result so far. */
    private final List<List<String>> compared = new ArrayList<>();

    ResultSeries(Benchmark benchmark) {
        this.benchmark = benchmark;
    }

    /** Adds a result, whose builds have these names in the history. */
    void add(String oldBuild, String newBuild, ComparedBenchmark result) {
        Map<String, Change> times = new TreeMap<>();
        result.time().ifPresent(time -> times.put(Curve.TIME, time));
        result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
        times.values()
                .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                        || time.verdict() == BuildVerdict.NOT_CHECKED);
        times.forEach((quantity, time) -> ((TimeLevels)
                        quantities.computeIfAbsent(quantity, any -> TimeLevels.after(compared, benchmark)))
                .add(oldBuild, newBuild, result.at(), time));
        compared.add(List.of(oldBuild, newBuild));
        result.counts()
                .keySet()
                .forEach(name -> quantities.computeIfAbsent(
                        Curve.isTime(name) ? "counted " + name : name, _ -> new CountLevels(benchmark, name)));
        quantities.forEach((quantity, known) -> {
            if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                timed.addUntimed(oldBuild, newBuild);
            } else if (known instanceof CountLevels counted) {
                counted.add(oldBuild, newBuild, result);
            }
        });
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
