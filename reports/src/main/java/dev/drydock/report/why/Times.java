package dev.drydock.report.why;

import dev.drydock.record.Cause;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TimeSpent.Band;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the time of one population went, in all variants of a run.
 *
 * @param parts those that are notable in some variant, the largest first
 */
record Times(Population of, String measure, List<Cause> parts) {
    /** Smaller parts are only in JSON and CSV. */
    private static final double NOTABLE = 0.01;

    /** Returns the times of each population, in the order of the trial, except that the service or queue with the traffic is first. */
    static List<Times> of(RunRecord run) {
        Map<List<Object>, List<TimeSpent>> all = new LinkedHashMap<>();
        run.variants().stream()
                .flatMap(variant -> variant.times().stream())
                .filter(time -> !(time.of().owner().isEmpty() && time.measure().startsWith(PlaceMeasures.FROM)))
                .filter(time -> !time.ofOutage())
                .forEach(time -> all.computeIfAbsent(List.of(time.of(), time.measure()), key -> new ArrayList<>())
                        .add(time));
        return all.values().stream()
                .map(Times::of)
                .sorted(Comparator.comparing(
                        times -> Measures.serviceOf(times.measure + ".mean").isPresent()
                                || Variants.isBehindService(run, times.of)))
                .toList();
    }

    private static Times of(List<TimeSpent> ofVariants) {
        Map<String, Cause> parts = new LinkedHashMap<>();
        ofVariants.stream()
                .flatMap(time -> time.parts().stream()
                        .filter(part -> Stream.of(Band.SLOWEST, Band.MEDIAN, Band.ALL)
                                .anyMatch(band -> part.nanos(band) > NOTABLE * time.nanos(band))))
                .sorted(Comparator.comparingDouble(part -> -part.slowestNanos()))
                .forEach(part -> parts.putIfAbsent(part.cause().name(), part.cause()));
        TimeSpent first = ofVariants.getFirst();
        return new Times(first.of(), first.measure(), List.copyOf(parts.values()));
    }

    /** Returns what a variant has; empty if none of these requests succeeded there. */
    Optional<TimeSpent> in(VariantRecord variant) {
        return variant.times().stream()
                .filter(time -> time.of().equals(of) && time.measure().equals(measure))
                .findFirst();
    }
}
