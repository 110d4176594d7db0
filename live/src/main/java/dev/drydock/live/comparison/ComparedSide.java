package dev.drydock.live.comparison;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.stats.Intervals;
import dev.drydock.stats.Samples;
import dev.drydock.stats.Summaries;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * A number from one of the two runs, with its confidence interval. A few trials can agree by chance, so the interval is
 * widened for all that is known about the number's variation.
 *
 * @param samples number of values behind it
 */
record ComparedSide(double value, double low, double high, int samples) {
    /** Stands for any factor, because the ends of an interval must be finite. */
    static final double UNBOUNDED = 1_000;

    /** Returns the mean over trials. A run with fewer trials, or only equal ones, is assumed to vary at least as much as the other. */
    static ComparedSide mean(MeasureSummary summary, Samples other, double confidence) {
        ComparedSide own = of(
                summary.mean().confidence() == confidence
                        ? summary.mean()
                        : Summaries.summarise(summary.measure(), summary.samples(), confidence)
                                .mean());
        return own.samples > other.size() && own.low < own.high
                ? own
                : own.like(other, StatUtils.mean(other.toSortedArray()), Math.sqrt(own.samples), confidence);
    }

    /** Returns the median of independent durations. If they give no interval, it varies like a single one. */
    static ComparedSide median(Samples times, Samples other, double confidence) {
        Estimate median = Intervals.median(times, confidence);
        if (median.low() < median.high() && median.confidence() >= confidence) {
            return of(median);
        }
        Estimate mean = Intervals.mean(times, confidence);
        return of(median).including(mean.low(), mean.high()).like(other, other.quantile(0.5), 1, confidence);
    }

    private static ComparedSide of(Estimate estimate) {
        return new ComparedSide(estimate.value(), estimate.low(), estimate.high(), estimate.samples());
    }

    /** Widens the interval to include a range. */
    ComparedSide including(double from, double to) {
        return new ComparedSide(value, Math.min(low, from), Math.max(high, to), samples);
    }

    /** Widens the interval by the error of rounding each trial to a step, such as one request. */
    ComparedSide roundedTo(double step) {
        double half = step / 2 / Math.sqrt(samples);
        return including(value - half, value + half);
    }

    /** Widens the interval by the variation of a count of independent events, each of which adds a step. */
    ComparedSide counted(double step, double confidence) {
        double z = new NormalDistribution(null, 0, 1).inverseCumulativeProbability((1 + confidence) / 2);
        // The score interval, in which 0 varies too.
        double shift = z * z * step / samples / 2;
        double reach = Math.sqrt(shift * (shift + 2 * Math.max(0, value)));
        return including(value + shift - reach, value + shift + reach);
    }

    /**
     * Widens the interval by the variation of the other run: in proportion, and also in absolute terms, so that 0 varies
     * too. The tails count beside the standard deviation, which understates rare values.
     *
     * @param steadier by which factor this number varies less than a single value
     */
    private ComparedSide like(Samples other, double usual, double steadier, double confidence) {
        if (other.min() == other.max()) {
            return this;
        }
        Estimate mean = Intervals.mean(other, confidence);
        int beyond = (int) (other.size() * (1 - confidence) / 2);
        double tails = Math.max(usual - other.ranked(1 + beyond), other.ranked(other.size() - beyond) - usual);
        double reach = Math.max(tails, (mean.high() - mean.value()) * Math.sqrt(other.size())) / steadier;
        ComparedSide wider = including(value - reach, value + reach);
        if (usual <= 0) {
            return wider;
        }
        // If these trials can all be 0 by chance, they do not show how large other trials are.
        double least = Math.max(other.ranked(1 + beyond), usual - reach);
        double most = least > 0 ? value * usual / least : UNBOUNDED * Math.max(value, usual);
        double factor = 1 + reach / usual;
        return wider.including(value / factor, Math.max(value * factor, most));
    }
}
