package dev.drydock.report.trend;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Content of a {@link TrendPage}.
 *
 * @param name of the results file
 * @param results number of results in it
 * @param benchmarks in the order of the page
 * @param version of Drydock
 */
public record Trends(String name, int results, List<Benchmark> benchmarks, String version) {
    /** Length of the date in an ISO timestamp. */
    private static final int DATE = 10;

    public Trends {
        benchmarks = List.copyOf(benchmarks);
    }

    /** Returns the date of a time in ISO 8601, which may be empty. */
    public static String date(String at) {
        return at.length() > DATE ? at.substring(0, DATE) : at;
    }

    /**
     * One benchmark with a curve for each quantity.
     *
     * @param tooFew whether its steps may be wrong or incomplete
     * @param doubts sentences that say why, or what was not checked
     */
    public record Benchmark(String name, List<Curve> curves, boolean tooFew, List<String> doubts) {
        public Benchmark {
            curves = List.copyOf(curves);
            doubts = List.copyOf(doubts);
        }
    }

    /**
     * One quantity over time.
     *
     * @param title such as {@code Time compared with 3f2a1c9}
     * @param ratio whether values are factors, to be shown as percentages above or below 1
     * @param points at least one
     * @param latest the last value as measured; the points of a count may be scaled
     */
    public record Curve(String title, boolean ratio, List<Point> points, List<Step> steps, double latest) {
        public Curve {
            points = List.copyOf(points);
            steps = List.copyOf(steps);
        }
    }

    /**
     * Measurement of a build.
     *
     * @param at its time in ISO 8601; may be empty
     */
    public record Point(String build, String at, double value) {
        String date() {
            return Trends.date(at);
        }
    }

    /**
     * A lasting change.
     *
     * @param at index of the first point of the new level
     * @param sentence full description
     */
    public record Step(int at, String sentence) {}

    /** The newest step of all curves, whose date the page shows. */
    Optional<Point> newestStep() {
        return benchmarks.stream()
                .flatMap(benchmark -> benchmark.curves().stream())
                .flatMap(curve ->
                        curve.steps().stream().map(step -> curve.points().get(step.at())))
                .max(Comparator.comparing(Point::at));
    }
}
