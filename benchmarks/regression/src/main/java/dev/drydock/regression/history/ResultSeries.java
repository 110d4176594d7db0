package dev.drydock.regression.history;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Results of one benchmark that continue each other. */
final class ResultSeries {
    private final Benchmark benchmark;
    private final SortedMap<String, Levels> quantities = new TreeMap<>(
            Comparator.comparing((String name) -> !name.equals(Curve.TIME)).thenComparing(Comparator.naturalOrder()));

    private final Comparisons compared = new Comparisons();

    private final List<Doubt> reversed = new ArrayList<>();

    /** The builds that were last measured with another JDK or other flags than the benchmark's name says. */
    private final Set<String> borrowed = new HashSet<>();

    private final EventUnit unit = new EventUnit();

    /** The quantities that a comparison should have, whether or not any does. */
    private final SortedSet<String> expected = new TreeSet<>(Set.of(AllocatedBytes.NAME));

    /** @param places of each result */
    ResultSeries(Benchmark benchmark, List<SavedResult> results, List<Integer> places) {
        this.benchmark = benchmark;
        for (int i = 0; i < results.size(); i++) {
            SavedResult saved = results.get(i);
            compared.add(saved, places.get(i))
                    .ifPresentOrElse(
                            comparison -> add(comparison, saved.result()),
                            () -> reversed.add(new Doubt(Reason.REVERSED, saved.newBuild())));
        }
    }

    private void add(Comparison comparison, ComparedBenchmark result) {
        Map<String, Change> times = new TreeMap<>();
        result.time().ifPresent(time -> times.put(Curve.TIME, time));
        result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
        result.parts().keySet().forEach(name -> expected.add(Curve.TIME_OF + name));
        times.values()
                .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                        || time.verdict() == BuildVerdict.NOT_CHECKED);
        double factor = unit.add(comparison, result);
        times.replaceAll((_, time) -> factor == 1 ? time : time.times(factor));
        times.forEach((quantity, time) -> ((TimeLevels)
                        quantities.computeIfAbsent(quantity, any -> TimeLevels.after(compared.all(), benchmark)))
                .add(comparison, result.at(), Environment.ofTimes(result), time));
        Stream.concat(result.counts().keySet().stream(), result.onlyNew().keySet().stream())
                .forEach(name -> quantities.computeIfAbsent(
                        Curve.isTime(name) ? "counted " + name : name,
                        _ -> new CountLevels(benchmark, name, compared.all())));
        if (Variations.isOwn(benchmark, result.conditions())) {
            borrowed.remove(comparison.newBuild());
        } else {
            borrowed.add(comparison.newBuild());
        }
        quantities.forEach((quantity, known) -> {
            if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                timed.addUntimed(comparison);
            } else if (known instanceof CountLevels counted) {
                counted.add(comparison, result);
            }
        });
    }

    /** Returns the curves of all quantities. */
    BenchmarkHistory history(double margin) {
        List<Curve> all = new ArrayList<>();
        quantities.forEach((quantity, levels) -> {
            List<Curve> own = levels.curves(quantity, margin);
            all.add(own.getFirst());
            own.stream().skip(1).map(Curve::unlinked).forEach(all::add);
        });
        List<Curve> curves =
                all.stream().map(curve -> curve.with(aboutSteps(curve))).toList();
        return new BenchmarkHistory(
                        benchmark,
                        curves,
                        unit.isPerEvent(),
                        expected.stream()
                                .filter(name -> !quantities.containsKey(name))
                                .toList())
                .with(reversed);
    }

    private List<Doubt> aboutSteps(Curve curve) {
        List<Doubt> doubts = new ArrayList<>();
        for (Step step : curve.steps()) {
            String build = curve.since(step).build();
            if (borrowed.contains(build)) {
                doubts.add(new Doubt(Reason.BORROWED, build));
            }
            Stream.of(curve.before(step).build(), build)
                    .filter(compared::isTwicePlaced)
                    .forEach(each -> doubts.add(new Doubt(Reason.UNORDERED, each)));
        }
        return doubts;
    }
}
