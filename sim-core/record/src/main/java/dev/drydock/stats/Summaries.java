package dev.drydock.stats;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.FastMath;

/** Summaries of measures over trials. */
public final class Summaries {
    private Summaries() {}

    /**
     * Summarises a measure over all trials.
     *
     * @param samples the values of the trials that have one, in order of trials; at least one, all finite
     * @throws IllegalArgumentException if there are no samples, or if one is not finite
     */
    public static MeasureSummary summarise(Measure measure, List<Double> samples, double confidence) {
        return summarise(measure, samples, List.of(), measure.unit().most(), confidence);
    }

    /**
     * Summarises a measure over all trials, if some samples may be lower bounds.
     *
     * @param samples the values of the trials that have one, in order of trials; at least one, all finite
     * @param censored indices of the samples that are lower bounds; ascending
     * @param most the largest possible value of the measure; infinity if there is none
     * @throws IllegalArgumentException if there are no samples, or if one is not finite
     */
    public static MeasureSummary summarise(
            Measure measure, List<Double> samples, List<Integer> censored, double most, double confidence) {
        return summarise(measure, samples, censored, most, 0, confidence);
    }

    /** Like the method without a step, for a measure with this {@link Resolution}. */
    public static MeasureSummary summarise(
            Measure measure,
            List<Double> samples,
            List<Integer> censored,
            double most,
            double step,
            double confidence) {
        Samples checked = check(measure, samples);
        return new MeasureSummary(
                measure,
                mean(measure, checked, most, step, confidence),
                Intervals.median(checked, confidence),
                checked.min(),
                checked.max(),
                samples,
                censored);
    }

    /**
     * Returns the mean of a measure over trials, with an interval in the range of the measure. An {@link
     * Measures#isIndicator indicator} gets the exact interval of {@link Intervals#share}, any other measure that of
     * {@link Intervals#mean(Samples, double, double)}. The exact interval does not suit a share of requests, such as
     * that of errors: if it is 0 in every trial, this is not a proportion of trials.
     */
    static Estimate mean(Measure measure, Samples samples, double confidence) {
        return mean(measure, samples, measure.unit().most(), 0, confidence);
    }

    private static Estimate mean(Measure measure, Samples samples, double most, double step, double confidence) {
        if (measure.is(Traits.Kind.INDICATOR) && samples.areIndicators()) {
            double ones = Arrays.stream(samples.toSortedArray()).sum();
            return Intervals.share((int) ones, samples.size(), confidence);
        }
        boolean inRange = samples.min() >= 0 && samples.max() <= most;
        Estimate mean = inRange ? Intervals.mean(samples, most, step, confidence) : Intervals.mean(samples, confidence);
        double least = measure.name().endsWith(Measures.IMBALANCE) && samples.min() >= 1 ? 1 : 0;
        // A plug-in's measure may be negative.
        boolean limited = inRange || measure.unit() == Measure.Unit.SHARE;
        return limited
                ? new Estimate(
                        mean.value(),
                        Math.min(mean.value(), Math.max(least, mean.low())),
                        Math.max(mean.value(), Math.min(most, mean.high())),
                        confidence,
                        mean.samples())
                : mean;
    }

    /**
     * Returns how far the mean over trials is above a value, in standard errors. Empty if the standard error is
     * unknown, because there is only one trial or all trials are equal.
     *
     * @param coarse resolution of the samples, in the unit of the measure; added to the standard error in quadrature
     */
    public static OptionalDouble standardErrors(MeasureSummary summary, double value, double coarse) {
        double[] samples =
                summary.samples().stream().mapToDouble(Double::doubleValue).toArray();
        double variance = samples.length < 2 ? 0 : StatUtils.variance(samples) / samples.length;
        return variance == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((summary.mean().value() - value) / Math.sqrt(variance + coarse * coarse));
    }

    /**
     * Returns the distance of {@link #standardErrors} corrected for few trials, with which the standard error is
     * uncertain: the result is as improbable for a normal distribution as the distance is for Student's t with this
     * number of trials.
     *
     * <p>Wallace, "Bounds on Normal Approximations to Student's and the Chi-Square Distributions", 1959; about a tenth
     * too low for two trials, hardly for five.
     */
    public static OptionalDouble normalScore(MeasureSummary summary, double value, double coarse) {
        OptionalDouble distance = standardErrors(summary, value, coarse);
        if (distance.isEmpty()) {
            return distance;
        }
        double t = distance.getAsDouble();
        double freedom = summary.samples().size() - 1.0;
        double score = (8 * freedom + 1) / (8 * freedom + 3) * Math.sqrt(freedom * FastMath.log1p(t * t / freedom));
        return OptionalDouble.of(Math.copySign(score, t));
    }

    private static Samples check(Measure measure, List<Double> samples) {
        try {
            return Samples.of(samples);
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException(measure.name() + ": " + problem.getMessage(), problem);
        }
    }
}
