package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Results of one benchmark that continue each other. Flags and the JDK may change along the way. But if the same two builds are
 * timed with others, that is no repetition, and belongs to another series.
 */
final class ResultSeries {
    private final Benchmark benchmark;
    private final SortedMap<String, Levels> quantities = new TreeMap<>(
            Comparator.comparing((String name) -> !name.equals(Curve.TIME)).thenComparing(Comparator.naturalOrder()));

    /** The older and the newer build of each result so far, and whether they were timed. */
    private final Map<List<String>, Boolean> compared = new LinkedHashMap<>();

    /** Of the last result. */
    private String flags = "";

    /** Of the last result; 0 if it is unknown. */
    private int jdk;

    ResultSeries(Benchmark benchmark) {
        this.benchmark = benchmark;
    }

    Benchmark benchmark() {
        return benchmark;
    }

    /** Returns true if a result has the flags and the JDK of the last one. */
    boolean isMeasuredLike(ComparedBenchmark result) {
        return flags.equals(result.flags()) && jdk == jdk(result);
    }

    private static int jdk(ComparedBenchmark result) {
        return ComparedBenchmark.jdk(result.machine()).orElse(0);
    }

    boolean hasTimed(String oldBuild, String newBuild) {
        return compared.getOrDefault(List.of(oldBuild, newBuild), false);
    }

    /** Adds a result, whose builds have these names in the history. */
    void add(String oldBuild, String newBuild, ComparedBenchmark result) {
        flags = result.flags();
        jdk = jdk(result);
        Map<String, Change> times = new TreeMap<>();
        result.time().ifPresent(time -> times.put(Curve.TIME, time));
        result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
        times.values()
                .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                        || time.verdict() == BuildVerdict.NOT_CHECKED);
        times.forEach((quantity, time) -> ((TimeLevels) quantities.computeIfAbsent(
                        quantity, any -> TimeLevels.after(List.copyOf(compared.keySet()), benchmark)))
                .add(oldBuild, newBuild, result.at(), time));
        compared.merge(List.of(oldBuild, newBuild), !times.isEmpty(), Boolean::logicalOr);
        quantities.forEach((quantity, known) -> {
            if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                timed.addUntimed(oldBuild, newBuild);
            } else if (known instanceof CountLevels counted && !result.counts().containsKey(counted.name())) {
                counted.addGap();
            }
        });
        result.counts()
                .forEach((name, count) -> ((CountLevels) quantities.computeIfAbsent(
                                Curve.isTime(name) ? "counted " + name : name, any -> new CountLevels(benchmark, name)))
                        .add(oldBuild, newBuild, result.at(), jdk, count, result.hasFewPairs()));
    }

    /**
     * Returns the curves of all quantities.
     *
     * @param named true to add the flags and the JDK to the parameters, because the benchmark has further series
     */
    Stream<Curve> curves(double margin, boolean named) {
        SortedMap<String, String> params = new TreeMap<>(benchmark.params());
        if (named) {
            params.putIfAbsent("flags", flags.isEmpty() ? "none" : flags);
            params.putIfAbsent("JDK", jdk == 0 ? "unknown" : String.valueOf(jdk));
        }
        Benchmark shown = new Benchmark(benchmark.name(), benchmark.mode(), params);
        return quantities.entrySet().stream()
                .flatMap(quantity -> quantity.getValue().curves(quantity.getKey(), margin).stream())
                .map(curve -> new Curve(
                        shown, curve.quantity(), curve.reference(), curve.points(), curve.steps(), curve.unsettled()));
    }
}
