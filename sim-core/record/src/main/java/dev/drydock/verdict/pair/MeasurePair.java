package dev.drydock.verdict.pair;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference;
import dev.drydock.stats.Resolution;
import dev.drydock.verdict.Margin;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** One measure of one variant in two runs, before the correction for the number of comparisons. */
public final class MeasurePair {
    private final Measure measure;
    private final VariantRecord a;
    private final VariantRecord b;
    private final boolean paired;
    private final double meanA;
    private final double meanB;
    private final int trials;
    private final Optional<MeanDifference> difference;
    private boolean uneven;

    /** What can be said about the second run. */
    public enum Result {
        WORSE,
        BETTER,
        /** Significantly different, but neither direction is better, or the better value is not earned. */
        DIFFERENT,
        EQUAL,
        WITHIN_MARGIN,
        UNDECIDED,
        NOT_CHECKED;

        public boolean isDifference() {
            return this == WORSE || this == BETTER || this == DIFFERENT;
        }
    }

    /** Why the means of a measure may mislead. A is the first run, and B the second. */
    public enum Caveat {
        NONE,
        A_LOSES_MORE,
        B_LOSES_MORE,
        A_FAILED_CHECK,
        B_FAILED_CHECK,
        B_NO_STEADY_STATE,
        B_LEAVES_UNFINISHED,
        B_REFUSED,
        /** Some trials have a value in only one run. */
        UNEVEN,
        LOWER_BOUNDS
    }

    /**
     * A compared measure, with its means over the compared trials.
     *
     * @param difference second minus first; like {@code p}, corrected for the number of comparisons, and empty below two trials
     */
    public record Judged(
            String measure,
            Measure.Unit unit,
            double a,
            double b,
            boolean paired,
            int trials,
            Optional<Estimate> difference,
            OptionalDouble p,
            Result result,
            Caveat caveat) {
        /** Returns the total number of trials that should decide it; 0 if it is decided, or more trials would not help. */
        public long trialsToDecide(double margin) {
            return difference
                    .filter(any -> result == Result.UNDECIDED)
                    .filter(estimate -> !new Margin(margin * a).contains(estimate))
                    .map(new Margin(margin * a)::trialsToDecide)
                    .orElse(0L);
        }

        /** Returns it as a difference that makes neither run the better one. */
        public Judged excused(Caveat why) {
            return new Judged(measure, unit, a, b, paired, trials, difference, p, Result.DIFFERENT, why);
        }
    }

    /** @param sameSeeds true if trials with the same number have the same seed */
    MeasurePair(Measure measure, VariantTrials a, VariantTrials b, boolean sameSeeds) {
        this.measure = measure;
        this.a = a.record();
        this.b = b.record();
        double[] left = a.values(measure.name());
        double[] right = b.values(measure.name());
        Optional<List<double[]>> pairs = sameSeeds && left.length == a.size() && right.length == b.size()
                ? Optional.of(pairs(a, left, b, right)).filter(both -> both.getFirst().length > 0)
                : Optional.empty();
        paired = pairs.isPresent();
        left = paired ? pairs.get().getFirst() : a.samples(measure.name());
        right = paired ? pairs.get().getLast() : b.samples(measure.name());
        uneven |= !paired && (long) left.length * b.size() != (long) right.length * a.size();
        meanA = Arrays.stream(left).average().orElseThrow();
        meanB = Arrays.stream(right).average().orElseThrow();
        trials = Math.min(left.length, right.length);
        difference = trials < 2
                ? Optional.empty()
                : Optional.of(MeanDifference.of(measure, left, right, paired, Resolution.of(measure, this.a, this.b)));
    }

    /** Returns the values of the trials in which both runs have one. */
    private List<double[]> pairs(VariantTrials ofA, double[] left, VariantTrials ofB, double[] right) {
        double[] first = new double[left.length];
        double[] second = new double[left.length];
        int count = 0;
        for (int at = 0; at < left.length; at++) {
            int other = ofB.positionOf(ofA.number(at));
            if (other >= 0 && !Double.isNaN(left[at]) && !Double.isNaN(right[other])) {
                first[count] = left[at];
                second[count++] = right[other];
            } else if (other >= 0) {
                uneven |= Double.isNaN(left[at]) != Double.isNaN(right[other]);
            }
        }
        return List.of(Arrays.copyOf(first, count), Arrays.copyOf(second, count));
    }

    Measure measure() {
        return measure;
    }

    /** Empty if there are too few trials. */
    Optional<MeanDifference> difference() {
        return difference;
    }

    /**
     * Decides what the difference means.
     *
     * @param margin share of the first run's mean within which a difference does not matter
     * @param losesMore true if the second run loses more requests, which the measure leaves out
     * @param identical true if the trials that both runs have are the same in every event
     */
    Judged judged(
            Optional<MeanDifference.Corrected> corrected,
            double confidence,
            double margin,
            boolean losesMore,
            boolean identical) {
        boolean same = identical && paired;
        Caveat caveat = same ? Caveat.NONE : caveat(losesMore);
        Result result = corrected
                .map(each -> result(each, confidence, margin))
                .orElse(same ? Result.EQUAL : Result.NOT_CHECKED);
        if (caveat != Caveat.NONE) {
            result = switch (result) {
                case BETTER -> Result.DIFFERENT;
                case EQUAL, WITHIN_MARGIN -> Result.UNDECIDED;
                default -> result;
            };
        }
        return new Judged(
                measure.name(),
                measure.unit(),
                meanA,
                meanB,
                paired,
                trials,
                corrected
                        .map(MeanDifference.Corrected::estimate)
                        .map(each -> new Estimate(each.value(), each.low(), each.high(), each.confidence(), trials)),
                corrected.map(each -> OptionalDouble.of(each.pValue())).orElse(OptionalDouble.empty()),
                result,
                caveat);
    }

    private Result result(MeanDifference.Corrected corrected, double confidence, double margin) {
        Estimate estimate = corrected.estimate();
        if (difference.orElseThrow().isNone()) {
            return Result.EQUAL;
        }
        if (new Margin(margin * meanA).contains(estimate)) {
            return Result.WITHIN_MARGIN;
        }
        if (corrected.pValue() >= 1 - confidence) {
            return Result.UNDECIDED;
        }
        if (measure.better() == Measure.Better.NEITHER) {
            return Result.DIFFERENT;
        }
        return (estimate.value() < 0) == (measure.better() == Measure.Better.LOWER) ? Result.BETTER : Result.WORSE;
    }

    private Caveat caveat(boolean losesMore) {
        if (losesMore) {
            return Caveat.B_LOSES_MORE;
        }
        if (uneven) {
            return Caveat.UNEVEN;
        }
        if (difference.filter(MeanDifference::isNone).isPresent() && paired) {
            return Caveat.NONE;
        }
        if (Overload.affects(measure, b)) {
            return Caveat.B_NO_STEADY_STATE;
        }
        return Variants.summary(b, measure.name()).orElseThrow().hasLowerBounds()
                        || (Variants.summary(a, measure.name()).orElseThrow().hasLowerBounds() && meanB >= meanA)
                ? Caveat.LOWER_BOUNDS
                : Caveat.NONE;
    }
}
