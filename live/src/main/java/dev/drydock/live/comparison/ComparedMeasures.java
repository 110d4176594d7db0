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
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.LowerBounds;
import dev.drydock.stats.Intervals;
import dev.drydock.stats.Resolution;
import dev.drydock.stats.Samples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Compares the measures of one variant of a simulated run with those of a live run. */
final class ComparedMeasures {
    /** Minimum number of trials from which their variation can be estimated. */
    static final int ENOUGH_TRIALS = 5;

    /** Fewer trials can be equal, or nearly so, by chance. */
    private static final int FEWEST_VARYING = 3;

    private final VariantRecord simulated;
    private final VariantRecord measured;
    private final List<LatencyBlock> blocks;
    private final Tolerances tolerances;
    private final double confidence;
    private final boolean ofRealStore;
    private final long warmupNanos;
    private final long endNanos;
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
            boolean ofRealStore,
            long warmupNanos,
            long endNanos) {
        this.warmupNanos = warmupNanos;
        this.endNanos = endNanos;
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
     * Compares the time without a leader after each fault, except where there always was a leader, as long as all trials of both
     * runs have the same faults.
     */
    List<Compared> faults() {
        List<List<AfterFault>> theirs = FaultTimes.of(simulated, simulated, endNanos);
        List<List<AfterFault>> ours = FaultTimes.of(measured, simulated, endNanos);
        List<List<AfterFault>> both =
                Stream.concat(theirs.stream(), ours.stream()).toList();
        List<Compared> all = new ArrayList<>();
        for (int i = 0; !theirs.isEmpty() && !ours.isEmpty() && FaultTimes.isSame(both, i); i++) {
            List<AfterFault> left = times(theirs, i);
            List<AfterFault> right = times(ours, i);
            if (times(both, i).stream().anyMatch(each -> each.leaderlessNanos() > 0)) {
                String name = i + 1 + ". " + theirs.getFirst().get(i).what();
                all.add(median(name, left, right));
            }
        }
        return all;
    }

    private static List<AfterFault> times(List<List<AfterFault>> trials, int fault) {
        return trials.stream().map(faults -> faults.get(fault)).toList();
    }

    private Optional<Compared> leaderlessMedian() {
        List<AfterFault> theirs = FaultTimes.losses(simulated, endNanos);
        List<AfterFault> ours = FaultTimes.losses(measured, endNanos);
        return theirs.isEmpty() || ours.isEmpty()
                ? Optional.empty()
                : Optional.of(median(Tolerances.LEADERLESS_MEDIAN, theirs, ours));
    }

    private Compared median(String name, List<AfterFault> ofModel, List<AfterFault> ofLive) {
        Samples theirs = Samples.of(
                ofModel.stream().mapToDouble(AfterFault::leaderlessNanos).toArray());
        Samples ours = Samples.of(
                ofLive.stream().mapToDouble(AfterFault::leaderlessNanos).toArray());
        ComparedSide left = ComparedSide.median(theirs, ours, confidence);
        ComparedSide right = outage(ComparedSide.median(ours, theirs, confidence));
        boolean complete = Stream.concat(ofModel.stream(), ofLive.stream()).allMatch(AfterFault::ended);
        return judged(
                new Named(name, Unit.NANOSECONDS, middle(theirs, ofModel), middle(ours, ofLive)),
                left,
                right,
                tolerances.ofLeaderlessMedian(),
                complete);
    }

    /** Longer times that have not ended cannot move a median. */
    private Estimate middle(Samples times, List<AfterFault> of) {
        Estimate median = Intervals.median(times, confidence);
        boolean mayGrow = of.stream()
                .anyMatch(each -> !each.ended() && each.leaderlessNanos() <= times.ranked(times.size() / 2 + 1));
        return mayGrow ? LowerBounds.of(median) : median;
    }

    private static Estimate value(MeasureSummary summary) {
        return summary.hasLowerBounds() ? LowerBounds.of(summary.mean()) : summary.mean();
    }

    private Compared compared(MeasureSummary theirs, MeasureSummary ours, double tolerance) {
        Measure measure = ours.measure();
        Named named = new Named(measure.name(), measure.unit(), value(theirs), value(ours));
        boolean complete =
                IncompleteMeasures.isComplete(simulated, theirs) && IncompleteMeasures.isComplete(measured, ours);
        double step = step(theirs, ours);
        return judged(
                named, mean(theirs, ours, step), live(measure, mean(ours, theirs, step), step), tolerance, complete);
    }

    private ComparedSide mean(MeasureSummary summary, MeasureSummary other, double step) {
        return ComparedSide.mean(summary, Samples.of(other.samples()), confidence)
                .roundedTo(step);
    }

    /** Returns by how much one event or one request changes a measure. */
    private double step(MeasureSummary theirs, MeasureSummary ours) {
        boolean whole = ours.measure().unit() == Unit.COUNT
                && Stream.concat(theirs.samples().stream(), ours.samples().stream())
                        .allMatch(each -> each == Math.rint(each));
        // A record has only one warm-up, which a variant with its own may not reach.
        long timed = warmupNanos < endNanos ? endNanos - warmupNanos : endNanos;
        return whole
                ? 1
                : Math.max(
                        Resolution.of(ours.measure(), timed, simulated),
                        Resolution.of(ours.measure(), timed, measured));
    }

    /** Widens the interval of a few live trials by the variation within them, or else by that of a real store or of a count. */
    private ComparedSide live(Measure measure, ComparedSide side, double step) {
        String name = measure.name();
        int dot = name.lastIndexOf('.');
        if (dot > 0 && side.samples() < ENOUGH_TRIALS && Measures.SERVICE_FIGURES.contains(name.substring(dot + 1))) {
            BlockQuantile quantile =
                    quantiles.computeIfAbsent(name.substring(0, dot), kind -> new BlockQuantile(ofKind(kind)));
            if (!quantile.isEmpty()) {
                return quantile.widen(side, BlockQuantile.percentile(name.substring(dot + 1)), confidence);
            }
        }
        if (measure.unit() == Unit.NANOSECONDS) {
            return outage(side);
        }
        // A steady simulation says nothing about how much live trials vary.
        return side.samples() < FEWEST_VARYING ? side.counted(step, confidence) : side;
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

    private Compared judged(Named named, ComparedSide left, ComparedSide right, double tolerance, boolean complete) {
        Basis basis = Tolerances.basis(named.unit());
        // A median has a sample for each loss of a leader, but the losses of one trial share its conditions.
        boolean enough = Differences.areEnough(simulated.trialsDone(), measured.trialsDone());
        Optional<Estimate> apart = Differences.of(left, right, basis, confidence)
                .map(each -> enough ? each : Differences.withoutInterval(each.value(), confidence));
        Estimate smaller = named.simulated().value() < named.measured().value() ? named.simulated() : named.measured();
        Status status = apart.map(each -> Differences.status(each, basis, tolerance))
                .filter(each -> !LowerBounds.includes(smaller))
                .filter(each -> complete || each != Status.INSIDE)
                .orElse(Status.UNDECIDED);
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
