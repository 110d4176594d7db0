package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.history.Doubt.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Results of one benchmark that continue each other. */
final class ResultSeries {
    private final Benchmark benchmark;
    private final SortedMap<String, Levels> quantities = new TreeMap<>(
            Comparator.comparing((String name) -> !name.equals(Curve.TIME)).thenComparing(Comparator.naturalOrder()));

    private final List<Comparison> compared = new ArrayList<>();

    /** By what a result that repeats one has in common with it. */
    private final Map<List<String>, Comparison> repeated = new HashMap<>();

    /** The builds that were last measured with another JDK or other flags than the benchmark's name says. */
    private final Set<String> borrowed = new HashSet<>();

    /** For each baseline that counts no events, those of its first result that does. */
    private final Map<String, Double> firstEvents = new HashMap<>();

    private boolean perEvent;

    ResultSeries(Benchmark benchmark) {
        this.benchmark = benchmark;
    }

    /** Adds a result, whose builds have these names in the history. */
    void add(String oldBuild, String newBuild, ComparedBenchmark result) {
        Comparison comparison = comparisonOf(oldBuild, newBuild, result.at());
        Map<String, Change> times = new TreeMap<>();
        result.time().ifPresent(time -> times.put(Curve.TIME, time));
        result.parts().forEach((name, time) -> times.put(Curve.TIME_OF + name, time));
        times.values()
                .removeIf(time -> !(time.value() > -1 && Double.isFinite(time.value()))
                        || time.verdict() == BuildVerdict.NOT_CHECKED);
        times.replaceAll((_, time) -> perEvent(time, oldBuild, result));
        times.forEach((quantity, time) -> ((TimeLevels)
                        quantities.computeIfAbsent(quantity, any -> TimeLevels.after(compared, benchmark)))
                .add(comparison, result.at(), Environment.ofTimes(result), time));
        compared.add(comparison);
        Stream.concat(result.counts().keySet().stream(), result.onlyNew().keySet().stream())
                .forEach(name -> quantities.computeIfAbsent(
                        Curve.isTime(name) ? "counted " + name : name,
                        _ -> new CountLevels(benchmark, name, compared)));
        if (Variations.isOwn(benchmark, result.conditions())) {
            borrowed.remove(newBuild);
        } else {
            borrowed.add(newBuild);
        }
        quantities.forEach((quantity, known) -> {
            if (known instanceof TimeLevels timed && !times.containsKey(quantity)) {
                timed.addUntimed(comparison);
            } else if (known instanceof CountLevels counted) {
                counted.add(comparison, result);
            }
        });
    }

    /**
     * A commit that comes back is measured again. An equal jar may be a revert, unless it comes at once, or its result is a
     * copy, as in merged files.
     */
    private Comparison comparisonOf(String oldBuild, String newBuild, String at) {
        Comparison next = new Comparison(oldBuild, newBuild, compared.size());
        if (BuildNames.of(newBuild).checksum().isEmpty()) {
            return repeated.computeIfAbsent(List.of(oldBuild, newBuild), _ -> next);
        }
        Comparison last = compared.isEmpty() ? next : compared.getLast();
        Comparison own = last.oldBuild().equals(oldBuild) && last.newBuild().equals(newBuild) ? last : next;
        return at.isEmpty() ? own : repeated.computeIfAbsent(List.of(oldBuild, newBuild, at), _ -> own);
    }

    /**
     * A comparison divides times by their events only if both builds count them. Otherwise the first result against the baseline
     * takes its place, so that a curve has one unit.
     */
    private Change perEvent(Change time, String baseline, ComparedBenchmark result) {
        double events = result.onlyNew().getOrDefault(ProcessTurn.EVENTS, 0.0);
        double first = events > 0 ? firstEvents.computeIfAbsent(baseline, _ -> events) : events;
        Count counted = result.counts().getOrDefault(ProcessTurn.EVENTS, new Count(first, events));
        perEvent |= counted.before() != counted.after() && Math.min(counted.before(), counted.after()) > 0;
        return first == events ? time : time.times(first / events);
    }

    /** Returns the curves of all quantities. The first has a doubt if other benchmarks went on after the last result. */
    BenchmarkHistory history(double margin, LaterBuilds later) {
        List<Curve> all = new ArrayList<>();
        quantities.forEach((quantity, levels) -> {
            List<Curve> own = levels.curves(quantity, margin);
            all.add(own.getFirst());
            own.stream().skip(1).map(Curve::unlinked).forEach(all::add);
        });
        later.after(compared.stream().map(Comparison::newBuild).toList())
                .filter(_ -> !all.isEmpty())
                .ifPresent(build -> all.set(0, all.getFirst().with(List.of(new Doubt(Reason.MISSING, build)))));
        List<Curve> curves = all.stream()
                .map(curve -> curve.with(curve.steps().stream()
                        .map(step -> curve.since(step).build())
                        .filter(borrowed::contains)
                        .map(build -> new Doubt(Reason.BORROWED, build))
                        .toList()))
                .toList();
        return new BenchmarkHistory(benchmark, curves, perEvent);
    }
}
