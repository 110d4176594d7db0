package dev.drydock.live.comparison;

import dev.drydock.live.comparison.FaultTimes.AfterFault;
import dev.drydock.record.Estimate;
import dev.drydock.record.LatencyBlock;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Intervals;
import dev.drydock.stats.Resolution;
import dev.drydock.stats.Samples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Compares the measures of one variant of a simulated run with those of a live run. */
final class ComparedMeasures {
    /** Minimum number of trials from which their variation can be estimated. */
    static final int ENOUGH_TRIALS = 5;

    private final VariantRecord simulated;
    private final VariantRecord measured;
    private final List<LatencyBlock> blocks;
    private final Tolerances tolerances;
    private final double confidence;
    private final boolean ofRealStore;
    private final Map<String, BlockQuantile> quantiles = new HashMap<>();

    /**
     * @param blocks of this variant of the live run
     */
    ComparedMeasures(
            VariantRecord simulated,
            VariantRecord measured,
            List<LatencyBlock> blocks,
            Tolerances tolerances,
            double confidence,
            boolean ofRealStore) {
        this.ofRealStore = ofRealStore;
        this.simulated = simulated;
        this.measured = measured;
        this.blocks = blocks;
        this.tolerances = tolerances;
        this.confidence = confidence;
    }

    /** Compares all measures that exist in both runs and have a tolerance. */
    List<Compared> measures() {
        List<Compared> all = new ArrayList<>();
        leaderlessMedian().ifPresent(all::add);
        for (MeasureSummary ours : measured.summary()) {
            String name = ours.measure().name();
            OptionalDouble tolerance = tolerances.of(ours.measure());
            Optional<MeasureSummary> theirs = summary(simulated, name);
            if (tolerance.isPresent() && theirs.isPresent()) {
                all.add(compared(theirs.get(), ours, tolerance.getAsDouble()));
            }
        }
        return all;
    }

    /**
     * Compares the time without a leader after each fault that both runs have, except where there always was a leader.
     */
    List<Compared> faults() {
        List<List<AfterFault>> theirs = FaultTimes.of(simulated);
        List<List<AfterFault>> ours = FaultTimes.of(measured);
        int common = Math.min(fewest(theirs), fewest(ours));
        List<Compared> all = new ArrayList<>();
        for (int i = 0; i < common; i++) {
            List<Double> left = times(theirs, i);
            List<Double> right = times(ours, i);
            if (left.stream().anyMatch(each -> each > 0) || right.stream().anyMatch(each -> each > 0)) {
                String name = i + 1 + ". " + theirs.getFirst().get(i).what();
                all.add(median(name, left, right));
            }
        }
        return all;
    }

    private static int fewest(List<List<AfterFault>> trials) {
        return trials.stream().mapToInt(List::size).min().orElse(0);
    }

    private static List<Double> times(List<List<AfterFault>> trials, int fault) {
        return trials.stream()
                .map(faults -> (double) faults.get(fault).leaderlessNanos())
                .toList();
    }

    private Optional<Compared> leaderlessMedian() {
        List<Double> theirs = FaultTimes.losses(simulated);
        List<Double> ours = FaultTimes.losses(measured);
        return theirs.isEmpty() || ours.isEmpty()
                ? Optional.empty()
                : Optional.of(median(Tolerances.LEADERLESS_MEDIAN, theirs, ours));
    }

    private Compared median(String name, List<Double> theirs, List<Double> ours) {
        ComparedSide left = ComparedSide.median(Samples.of(theirs), Samples.of(ours), confidence);
        ComparedSide right = outage(ComparedSide.median(Samples.of(ours), Samples.of(theirs), confidence));
        double tolerance = tolerances.ofLeaderlessMedian();
        return judged(new Named(name, Unit.NANOSECONDS, middle(theirs), middle(ours)), left, right, tolerance);
    }

    private Estimate middle(List<Double> times) {
        return Intervals.median(Samples.of(times), confidence);
    }

    private Compared compared(MeasureSummary theirs, MeasureSummary ours, double tolerance) {
        Measure measure = ours.measure();
        Named named = new Named(measure.name(), measure.unit(), theirs.mean(), ours.mean());
        Compared all = judged(named, mean(theirs, ours), live(measure, mean(ours, theirs)), tolerance);
        boolean complete =
                IncompleteMeasures.isComplete(simulated, theirs) && IncompleteMeasures.isComplete(measured, ours);
        return complete || all.status() != Status.INSIDE ? all : undecided(all);
    }

    private static Compared undecided(Compared all) {
        return new Compared(
                all.name(),
                all.unit(),
                all.simulated(),
                all.measured(),
                all.basis(),
                all.apart(),
                all.tolerance(),
                Status.UNDECIDED,
                all.suggestions());
    }

    private ComparedSide mean(MeasureSummary summary, MeasureSummary other) {
        Measure measure = summary.measure();
        boolean counted =
                measure.unit() == Unit.COUNT && summary.samples().stream().allMatch(each -> each == Math.rint(each));
        return ComparedSide.mean(summary, Samples.of(other.samples()), confidence)
                .roundedTo(counted ? 1 : Resolution.of(measure, simulated, measured));
    }

    /** Widens the interval of a few live trials by the variation within them, or else by that of a real store. */
    private ComparedSide live(Measure measure, ComparedSide side) {
        String name = measure.name();
        int dot = name.lastIndexOf('.');
        if (dot > 0 && side.samples() < ENOUGH_TRIALS) {
            BlockQuantile quantile =
                    quantiles.computeIfAbsent(name.substring(0, dot), kind -> new BlockQuantile(ofKind(kind)));
            if (!quantile.isEmpty()) {
                return quantile.widen(side, BlockQuantile.percentile(name.substring(dot + 1)), confidence);
            }
        }
        return measure.unit() == Unit.NANOSECONDS ? outage(side) : side;
    }

    private ComparedSide outage(ComparedSide side) {
        return ofRealStore && side.samples() < ENOUGH_TRIALS ? RealStore.outage(side, confidence) : side;
    }

    /** Returns the blocks of one kind of operation; for {@code all} those of all kinds together. */
    private List<LatencyBlock> ofKind(String kind) {
        if (!kind.equals("all")) {
            return blocks.stream().filter(block -> block.kind().equals(kind)).toList();
        }
        return MergedBlocks.of(blocks);
    }

    /** The name of a measure and its values in both runs. */
    private record Named(String name, Unit unit, Estimate simulated, Estimate measured) {}

    private Compared judged(Named named, ComparedSide left, ComparedSide right, double tolerance) {
        Basis basis = Tolerances.basis(named.unit());
        Optional<Estimate> apart = Differences.of(left, right, basis, confidence);
        Status status =
                apart.map(each -> Differences.status(each, basis, tolerance)).orElse(Status.UNDECIDED);
        return new Compared(
                named.name(),
                named.unit(),
                named.simulated(),
                named.measured(),
                basis,
                apart.orElse(null),
                tolerance,
                status,
                List.of());
    }

    private static Optional<MeasureSummary> summary(VariantRecord variant, String name) {
        return variant.summary().stream()
                .filter(each -> each.measure().name().equals(name))
                .findFirst();
    }
}
