package dev.drydock.verdict;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * A percentile of the requests of all trials together. The measure of the same name is the mean of each trial's percentile,
 * which is biased if trials are short; more trials do not reduce that bias.
 *
 * @param summary of that measure
 * @param nanos the percentile of all requests
 * @param requests of all trials
 * @param varies false if it is hardly above the median, so that the number of requests does not matter
 */
public record PooledPercentile(MeasureSummary summary, double nanos, long requests, boolean varies)
        implements Finding.Explanation {

    private static final Histogram SCALE = new Histogram(3);
    /** Two times differ materially from this ratio on. */
    public static final double MATERIAL = 1.1;

    /** With fewer requests beyond it, even the slowest request of a trial tends to be faster than the percentile. */
    private static final double FEWEST_BEYOND = 0.5;

    private static final List<String> OPERATIONS = List.of("read", "write", "cas");

    /** Returns true for a percentile of a latency. */
    public static boolean isPercentile(Measure measure) {
        return measure.is(Traits.Kind.LATENCY) && measure.name().matches(".*\\.p\\d+");
    }

    /** Returns empty unless the measure is a percentile of which the variant has the histogram. */
    public static Optional<PooledPercentile> of(Measure measure, VariantRecord variant) {
        return Variants.summary(variant, measure.name()).flatMap(summary -> of(summary, variant.latencies()));
    }

    /** Like the other method, from the histograms of all trials by kind. */
    public static Optional<PooledPercentile> of(MeasureSummary summary, Map<String, Histogram> latencies) {
        String name = summary.measure().name();
        if (!isPercentile(summary.measure())) {
            return Optional.empty();
        }
        return together(histograms(summary.measure(), latencies))
                .filter(all -> all.getTotalCount() > 0)
                .map(all -> {
                    long nanos =
                            all.getValueAtPercentile(Measures.percentileOf(name.substring(name.lastIndexOf('.') + 1)));
                    // It cannot exceed the largest of the trials' own, which may be exact.
                    return new PooledPercentile(
                            summary,
                            Math.min((double) nanos, summary.max()),
                            all.getTotalCount(),
                            nanos > MATERIAL * all.getValueAtPercentile(50));
                });
    }

    /** Returns the histograms of the requests that a latency is about. */
    static List<Histogram> histograms(Measure latency, Map<String, Histogram> latencies) {
        String kind = kind(latency);
        return (kind.equals("all") ? OPERATIONS : List.of(kind))
                .stream().filter(latencies::containsKey).map(latencies::get).toList();
    }

    /** Returns the name of a latency without its figure. */
    static String kind(Measure latency) {
        return latency.name().substring(0, latency.name().lastIndexOf('.'));
    }

    /** Returns by how much histograms may have rounded the mean of a measure up. */
    static double rounding(MeasureSummary summary) {
        if (!isPercentile(summary.measure())) {
            return 0;
        }
        return summary.samples().stream()
                .mapToLong(Double::longValue)
                .mapToDouble(nanos -> (double) (nanos - unrounded(nanos)))
                .average()
                .orElse(0);
    }

    /** Returns the least time that a percentile may stand for. It is rounded only if it is the top of a bucket. */
    static long unrounded(long nanos) {
        return nanos == SCALE.highestEquivalentValue(nanos) ? SCALE.lowestEquivalentValue(nanos) : nanos;
    }

    private static Optional<Histogram> together(List<Histogram> parts) {
        if (parts.size() < 2) {
            return parts.stream().findFirst();
        }
        Histogram all = new Histogram(3);
        parts.forEach(all::add);
        return Optional.of(all);
    }

    /** Returns how many requests of all trials are expected to be slower. */
    public double beyond() {
        return requests * (1 - summary.measure().traits().quantile());
    }

    /** Returns true if a trial has too few requests to reach the percentile. */
    public boolean isOutOfReach() {
        return beyond() / summary.samples().size() < FEWEST_BEYOND;
    }

    /** Returns true if the percentile is out of a trial's reach, and the times vary enough for that to matter. */
    public boolean hasTooFew() {
        return varies && isOutOfReach();
    }

    /** Returns the larger of it and the measure's mean, divided by the smaller. */
    public double ratio() {
        double mean = summary.mean().value();
        return nanos == mean ? 1 : Math.max(nanos, mean) / Math.min(nanos, mean);
    }

    /** Returns true if the measure misleads: trials have too few requests, or its interval misses this, and not narrowly. */
    public boolean matters() {
        Estimate mean = summary.mean();
        return hasTooFew() || (ratio() > MATERIAL && (nanos > mean.high() || nanos < mean.low()));
    }
}
