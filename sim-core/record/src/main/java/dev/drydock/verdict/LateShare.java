package dev.drydock.verdict;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Traits;
import dev.drydock.record.course.Recording;
import dev.drydock.stats.Summaries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The share of a trial's requests that miss an upper bound on a percentile. {@code p99 < 150ms} says that at most 1 % do.
 * With 0.6 % of the requests lost and 0.6 % slower, it is broken, although the p99 of the successes satisfies it.
 *
 * <p>Unlike the mean of each trial's percentile, this share of the requests of all trials is not biased by short trials.
 */
public final class LateShare {
    /** Declares the share, for its summaries. */
    private static final Measure MEASURE =
            Measure.share("late", "Late requests", "Share of requests that were slower than a bound, or lost.");

    private LateShare() {}

    /** Returns the number of requests that {@link #of} is a share of. */
    public static double among(Bound bound, List<Bound> all, CheckedTrial trial) {
        Measure measure = bound.measure();
        double successes = PooledPercentile.histograms(measure, trial.latencies()).stream()
                .mapToDouble(Histogram::getTotalCount)
                .sum();
        return Allowances.ofLosses(all, measure).isEmpty()
                ? trial.withUnanswered()
                        .getOrDefault(PooledPercentile.kind(measure) + Recording.COUNT, Math.max(1, successes))
                : successes;
    }

    /**
     * Summarises the shares of trials, each weighted by its requests. In the samples of the result, each deviation from the pooled share is scaled
     * by that weight, so that they have this share as their mean and give its standard error.
     */
    public static MeasureSummary pooled(List<Double> shares, List<Double> requests, double confidence) {
        double late = 0;
        double all = 0;
        for (int i = 0; i < shares.size(); i++) {
            late += shares.get(i) * requests.get(i);
            all += requests.get(i);
        }
        List<Double> samples = new ArrayList<>();
        for (int i = 0; i < shares.size(); i++) {
            samples.add(late / all + (shares.get(i) - late / all) * (requests.get(i) * shares.size() / all));
        }
        return Summaries.summarise(MEASURE, samples, confidence);
    }

    /** Returns true for a percentile or a maximum of a latency. */
    static boolean isOfTail(Measure measure) {
        return measure.is(Traits.Kind.LATENCY)
                && (PooledPercentile.isPercentile(measure) || measure.traits().quantile() == 1);
    }

    /** Returns the share of requests that may be slower than a percentile: 0.01 for p99, and 0 for the maximum. */
    static double allowed(Measure percentile) {
        return Math.round((1 - percentile.traits().quantile()) * 1e9) / 1e9;
    }

    /**
     * Returns the share in one trial; empty for other bounds, and without the latencies of such requests.
     *
     * @param bound of one service
     * @param all the bounds of the variant. If they say how many requests may be lost, only successes count.
     */
    public static Optional<Double> of(
            Bound bound, List<Bound> all, Map<String, Double> measures, Map<String, Histogram> latencies) {
        Measure measure = bound.measure();
        if (!bound.isUpper() || !PooledPercentile.isPercentile(measure)) {
            return Optional.empty();
        }
        long successes = 0;
        long slow = 0;
        for (Histogram times : PooledPercentile.histograms(measure, latencies)) {
            successes += times.getTotalCount();
            // Times that the histogram cannot tell from the bound are left to the percentile itself.
            long from = times.nextNonEquivalentValue((long) Math.min(bound.value(), (double) times.getMaxValue()));
            slow += from > times.getMaxValue() ? 0 : times.getCountBetweenValues(from, times.getMaxValue());
        }
        double lost = !Allowances.ofLosses(all, measure).isEmpty()
                ? 0
                : measures.getOrDefault(measure.sibling(measure.traits().leavesOut()), 0.0);
        return successes == 0
                ? Optional.of(lost).filter(share -> share == 1)
                : Optional.of(lost + (1 - lost) * slow / successes);
    }
}
