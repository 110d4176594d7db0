package dev.drydock.cli.stored;

import dev.drydock.record.Estimate;
import dev.drydock.record.Json;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.json.EstimateJson;
import dev.drydock.stats.MeanDifference;
import dev.drydock.verdict.Margin;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** One measure of one variant in two runs, before the correction for the number of comparisons. */
final class MeasurePair {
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
    enum Result {
        WORSE,
        BETTER,
        /** Significantly different, but neither direction is better, or the better value is not earned. */
        DIFFERENT,
        EQUAL,
        WITHIN_MARGIN,
        UNDECIDED,
        NOT_CHECKED;

        boolean isDifference() {
            return this == WORSE || this == BETTER || this == DIFFERENT;
        }
    }

    /** A compared measure. */
    @Json(name = "difference", value = "One measure of one variant in both runs.")
    record Judged(
            String measure,
            Measure.Unit unit,

            @Json("Mean of the first run, over the compared trials.")
            double a,

            @Json("The same for the second run.") double b,

            @Json("Whether the trials were paired by their seeds.")
            boolean paired,

            @Json("Number of pairs, or of trials of the shorter run.")
            int trials,

            @Json(
                    "Second minus first. The interval is corrected for the number of comparisons; absent below two trials.")
            Optional<EstimateJson> difference,

            @Json("Two-sided, corrected by Holm's method.") OptionalDouble p,
            Result result,

            @Json(value = "Why the means may mislead.", omitEmpty = true)
            String caveat) {
        /** Returns the total number of trials that should decide it; 0 if it is decided, or more trials would not help. */
        long trialsToDecide(double margin) {
            return difference
                    .filter(any -> result == Result.UNDECIDED)
                    .map(each -> new Estimate(each.value(), each.low(), each.high(), each.confidence(), trials))
                    .filter(estimate -> !new Margin(margin * a).contains(estimate))
                    .map(new Margin(margin * a)::trialsToDecide)
                    .orElse(0L);
        }

        /** Returns it as a difference that makes neither run the better one. */
        Judged excused(String why) {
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
                : Optional.of(
                        paired
                                ? MeanDifference.paired(measure, left, right)
                                : MeanDifference.unpaired(measure, left, right));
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
        String caveat = same ? "" : caveat(losesMore);
        Result result = corrected
                .map(each -> result(each, confidence, margin))
                .orElse(same ? Result.EQUAL : Result.NOT_CHECKED);
        if (!caveat.isEmpty()) {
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
                corrected.map(each -> EstimateJson.of(each.estimate())),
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

    private String caveat(boolean losesMore) {
        if (losesMore) {
            return "B lost more requests in these trials";
        }
        if (uneven) {
            return "some trials have a value in only one run";
        }
        if (difference.filter(MeanDifference::isNone).isPresent() && paired) {
            return "";
        }
        if (Overload.affects(measure, b)) {
            return "the backlog of B kept growing";
        }
        return Variants.summary(b, measure.name()).orElseThrow().hasLowerBounds()
                        || (Variants.summary(a, measure.name()).orElseThrow().hasLowerBounds() && meanB >= meanA)
                ? "some values are only lower bounds"
                : "";
    }
}
