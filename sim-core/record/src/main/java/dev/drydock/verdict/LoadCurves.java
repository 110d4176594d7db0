package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sweep of a group over its load or its number of clients.
 *
 * @param peaks one for each line of the axis, in their order
 * @param latency the one that is shown against the throughput
 */
public record LoadCurves(SweptAxis axis, List<Peak> peaks, Measure latency) implements Finding.Explanation {
    /** Returns the curves of a run; empty for any other kind of run, or if a variant has no result. */
    public static Optional<LoadCurves> of(RunRecord run) {
        if (run.search() != null
                || !run.variants().stream()
                        .allMatch(variant -> Overload.isOfGroup(variant)
                                && Variants.summary(variant, Measures.THROUGHPUT)
                                        .isPresent())) {
            return Optional.empty();
        }
        return SweptAxis.of(run).stream()
                .filter(axis -> axis.isCurved()
                        && Variants.scalesLoad(
                                axis.key().key() + "." + axis.key().inner()))
                // If the system changes along with the load, the points are not of one system.
                .filter(axis ->
                        axis.along().stream().allMatch(key -> key.equals("duration") || key.startsWith("measure.")))
                .findFirst()
                .flatMap(axis -> latency(run)
                        .map(latency -> new LoadCurves(
                                axis,
                                axis.lines().stream()
                                        .map(line -> Peak.of(line.variants(), axis::at))
                                        .toList(),
                                latency)));
    }

    private static Optional<Measure> latency(RunRecord run) {
        return Stream.concat(MeasureOrder.asked(run).stream(), Variants.measure(run, "all.mean").stream())
                .filter(measure -> measure.is(Traits.Kind.LATENCY))
                .findFirst();
    }

    /** Returns the curves if they are what a run is about: it asks for the throughput, or for nothing and has no faults. */
    public static Optional<LoadCurves> inQuestion(RunRecord run) {
        return of(run).filter(any -> run.comparing() == null
                && Stream.concat(
                                MeasureOrder.names(run, MeasureOrder.Reason.NAMED),
                                MeasureOrder.asked(run).stream().map(Measure::name))
                        .findFirst()
                        .map(Measures.THROUGHPUT::equals)
                        .orElseGet(() -> !Harmless.hasFaults(run)
                                && Variants.keylessChecks(run).isEmpty()));
    }

    /** Returns the peak of the curve that has a variant. */
    public Peak peak(VariantRecord variant) {
        return peaks.stream()
                .filter(peak -> peak.curve().contains(variant))
                .findFirst()
                .orElseThrow();
    }
}
