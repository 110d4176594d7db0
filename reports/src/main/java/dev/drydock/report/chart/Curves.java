package dev.drydock.report.chart;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.Percentiles;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.apache.commons.math3.util.FastMath;

/** Curves for pages and figures: latency by percentile, and the distribution of a measure over trials. */
public final class Curves {
    /** Number of steps for each halving of the distance to 100 %, as in HdrHistogram's percentile output. */
    private static final int STEPS_PER_HALVING = 5;

    /** Number of points, which is enough for a smooth curve on any screen. */
    static final int CDF_POINTS = 200;

    private static final Map<String, Double> FIGURES = Map.of("p50", 50.0, "p90", 90.0, "p99", 99.0, "p999", 99.9);
    private static final List<String> FIGURES_IN_ORDER = List.of("p50", "p90", "p99", "p999");

    private Curves() {}

    /** One point of the latency curve: percentile and latency. */
    public record PercentilePoint(double percentile, double nanos) {}

    /** Mean of a percentile over single trials, with its confidence interval. */
    public record Spread(double percentile, Estimate mean) {}

    /** One point of a cumulative distribution: the share of trials at or below a value. */
    public record CdfPoint(double value, double share) {}

    /** Latency by percentile, starting at 0, up to the highest percentile that the number of operations supports. */
    public static List<PercentilePoint> percentiles(Histogram histogram) {
        List<PercentilePoint> points = new ArrayList<>();
        Percentiles values = new Percentiles(histogram);
        double beyond = 1;
        double resolution = 1.0 / Math.max(1, histogram.getTotalCount());
        for (int step = 0; beyond >= resolution; step++) {
            beyond = FastMath.pow(2, -step / (double) STEPS_PER_HALVING);
            double percentile = 100 * (1 - beyond);
            points.add(new PercentilePoint(percentile, values.at(percentile)));
        }
        return points;
    }

    /** Percentiles of one kind of operation that were measured in every trial. */
    public static List<Spread> spreads(VariantRecord variant, String operation) {
        List<Spread> spreads = new ArrayList<>();
        for (String figure : FIGURES_IN_ORDER) {
            Variants.summary(variant, operation + "." + figure)
                    .map(MeasureSummary::mean)
                    .filter(mean -> mean.samples() > 1)
                    .ifPresent(mean -> spreads.add(new Spread(FIGURES.get(figure), mean)));
        }
        return spreads;
    }

    /**
     * Empirical distribution of the samples, thinned if there are many. The duration of censored samples is unknown, so
     * the curve ends below 1 by their share.
     */
    public static List<CdfPoint> cdf(MeasureSummary summary) {
        return cdf(summary, CDF_POINTS);
    }

    static List<CdfPoint> cdf(MeasureSummary summary, int most) {
        List<Integer> censored = summary.censored();
        double[] known = new double[summary.samples().size() - censored.size()];
        int taken = 0;
        int skipped = 0;
        for (double sample : summary.samples()) {
            if (skipped < censored.size() && censored.get(skipped) == taken + skipped) {
                skipped++;
            } else {
                known[taken++] = sample;
            }
        }
        List<CdfPoint> cdf = new ArrayList<>();
        cdf.add(new CdfPoint(summary.min(), 0));
        Arrays.sort(known);
        int points = Math.min(known.length, most);
        for (int i = 1; i <= points; i++) {
            int rank = (int) ((long) i * known.length / points);
            cdf.add(new CdfPoint(
                    known[rank - 1], (double) rank / summary.samples().size()));
        }
        return cdf;
    }
}
