package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Mean, percentiles and maximum of a distribution. */
final class LatencyFigures {
    private static final String LATENCY = "Latency";

    private LatencyFigures() {}

    /**
     * Adds these figures of several histograms together as measures, such as {@code read.p99}. Only a percentile between the extremes is rounded, up
     * to the top of its bucket.
     */
    static void measure(String name, List<String> figures, List<QuickHistogram> parts, Map<String, Double> measures) {
        Percentiles percentiles =
                new Percentiles(parts.stream().map(QuickHistogram::histogram).toList());
        QuickHistogram.Exact exact = parts.stream()
                .map(QuickHistogram::exact)
                .reduce(QuickHistogram.Exact::plus)
                .orElseThrow();
        for (String figure : figures) {
            double value = switch (figure) {
                case "mean" -> exact.mean();
                case "max" -> exact.max();
                default -> {
                    double percentile = Measures.percentileOf(figure);
                    yield percentiles.rank(percentile) <= exact.atMin()
                            ? exact.min()
                            : Math.min(percentiles.at(percentile), exact.max());
                }
            };
            measures.put(name + "." + figure, value);
        }
    }

    /**
     * Declares these figures of a time.
     *
     * @param what the end of each definition, such as {@code latency of successful reads.}
     * @param leavesOut the measure with the share of requests that have no such time
     */
    static List<Measure> measures(String name, List<String> figures, String title, String what, String leavesOut) {
        String time = title.substring(0, 1).toLowerCase(Locale.ROOT) + title.substring(1);
        return figures.stream()
                .map(figure -> Measure.time(
                                name + "." + figure, title + Traits.titleSuffix(figure), beginning(figure) + what)
                        .phrased(phrase(figure) + time)
                        .tolerating(tolerance(figure))
                        .with(traits -> traits.group(LATENCY)
                                .kind(Traits.Kind.LATENCY)
                                .leavesOut(leavesOut)
                                .quantile(quantile(figure))))
                .toList();
    }

    /** The higher the percentile, the fewer values decide it. */
    private static double tolerance(String figure) {
        return switch (figure) {
            case "p50" -> 0.15;
            case "p90" -> 0.25;
            case "p95" -> 0.3;
            case "p99" -> 0.35;
            case "p999" -> 0.5;
            default -> 0;
        };
    }

    /** The mean is moved as easily as a high percentile, by a few long times. */
    private static double quantile(String figure) {
        return figure.equals("mean") ? 0.99 : figure.equals("max") ? 1 : Measures.percentileOf(figure) / 100;
    }

    static String beginning(String figure) {
        return figure.equals("mean") ? "Mean " : figure.equals("max") ? "Longest " : percentile(figure);
    }

    static String phrase(String figure) {
        return switch (figure) {
            case "mean" -> "mean ";
            case "max" -> "maximum ";
            case "p50" -> "median ";
            default -> figure.replace("p999", "p99.9") + " ";
        };
    }

    private static String percentile(String figure) {
        return figure.replace("p999", "p99.9").substring(1) + "th percentile of the ";
    }
}
