package dev.drydock.record;

import java.util.List;

/**
 * A measure over all trials. A time that had not ended with its trial is counted up to the end of the trial and marked
 * as a lower bound. Without it, the trials with the worst results would be missing in the mean.
 *
 * @param mean the mean over trials with its confidence interval
 * @param median the median over trials with its confidence interval
 * @param samples the values of the trials that have one, in order of trials
 * @param censored indices of samples that are only lower bounds, ascending
 */
public record MeasureSummary(
        Measure measure,
        Estimate mean,
        Estimate median,
        double min,
        double max,
        List<Double> samples,
        List<Integer> censored) {
    public MeasureSummary {
        samples = LargeList.immutable(samples);
        censored = LargeList.immutable(censored);
    }

    /** Creates a summary in which no sample is a lower bound. */
    public MeasureSummary(
            Measure measure, Estimate mean, Estimate median, double min, double max, List<Double> samples) {
        this(measure, mean, median, min, max, samples, List.of());
    }

    /** Returns true if the mean itself is only a lower bound, because some samples are. */
    public boolean hasLowerBounds() {
        return !censored.isEmpty();
    }
}
