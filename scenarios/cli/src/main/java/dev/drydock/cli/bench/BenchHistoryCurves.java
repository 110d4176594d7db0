package dev.drydock.cli.bench;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.report.trend.Trends;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.scenario.text.Visible;
import dev.drydock.stats.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Curves of a history, grouped by benchmark; those with the newest steps come first. */
final class BenchHistoryCurves {
    private final ResultHistory history;
    private final BenchLabels labels;
    private final List<Course> courses = new ArrayList<>();

    /**
     * Curves of one benchmark.
     *
     * @param newestStep date of its last step; empty if it has none
     */
    record Course(String label, List<Curve> curves, String newestStep) {

        /** Curve to draw if there is space for only one: the last time that is long enough for a step, or else a count. */
        Curve main() {
            return curves.stream()
                    .filter(Curve::isTime)
                    .max(Comparator.comparingInt(
                                    (Curve curve) -> Math.min(curve.points().size(), 2 * Steps.SHORTEST))
                            .thenComparing(curve -> curve.points().getLast().at()))
                    .orElse(curves.getFirst());
        }

        boolean hasSteps() {
            return curves.stream().anyMatch(curve -> !curve.steps().isEmpty());
        }

        /** Returns true if its times are too few or too noisy to show every step. */
        boolean needsMoreTimes() {
            return curves.stream()
                            .flatMap(curve -> curve.doubts().stream())
                            .anyMatch(doubt -> doubt.reason() == Reason.TOO_FEW)
                    || !main().isTime()
                    || (!hasSteps() && hasShortTimes());
        }

        /** Returns true if it has times, but not enough for any step. */
        boolean hasShortTimes() {
            return main().isTime()
                    && curves.stream()
                            .filter(Curve::isTime)
                            .allMatch(curve ->
                                    curve.steps().isEmpty() && curve.points().size() < 2 * Steps.SHORTEST);
        }

        /** Returns true if a build changes the number of events. Its time is then that of one event. */
        boolean changesEventsAt(String build) {
            return curves.stream()
                    .filter(curve -> curve.quantity().equals(ProcessTurn.EVENTS))
                    .anyMatch(curve -> curve.steps().stream()
                            .anyMatch(step -> curve.since(step).build().equals(build)));
        }

        /** Returns true if its steps may be wrong or incomplete. */
        boolean hasTooFew() {
            return needsMoreTimes() || curves.stream().anyMatch(Curve::unsettled);
        }
    }

    BenchHistoryCurves(ResultHistory history) {
        this.history = history;
        Map<Benchmark, List<Curve>> byBenchmark = new LinkedHashMap<>();
        history.curves()
                .forEach(curve -> byBenchmark
                        .computeIfAbsent(curve.benchmark(), any -> new ArrayList<>())
                        .add(curve));
        this.labels = new BenchLabels(byBenchmark.keySet());
        byBenchmark.forEach(
                (benchmark, curves) -> courses.add(new Course(labels.of(benchmark), curves, newestStep(curves))));
        // The sort is stable, so equal ones stay ordered by name.
        courses.sort(Comparator.comparing(Course::newestStep).reversed());
    }

    private static String newestStep(List<Curve> curves) {
        return curves.stream()
                .flatMap(curve ->
                        curve.steps().stream().map(step -> curve.since(step).at()))
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    List<Course> courses() {
        return courses;
    }

    int results() {
        return history.results();
    }

    /** Length of the longest label. */
    int labelWidth() {
        return labels.width();
    }

    static String date(String at) {
        return Visible.of(Trends.date(at));
    }

    /** Converts the curves for the HTML page. */
    Trends trends(String name) {
        List<Trends.Benchmark> benchmarks = courses.stream()
                .map(course -> new Trends.Benchmark(
                        course.label,
                        course.curves.stream()
                                .map(curve -> curve(course, curve))
                                .toList(),
                        doubts(course)))
                .toList();
        return new Trends(Visible.of(name), history.results(), benchmarks, DrydockVersion.number());
    }

    private static List<String> doubts(Course course) {
        return Stream.concat(
                        BenchHistoryWords.doubts(course).stream(),
                        course.needsMoreTimes() ? Stream.of(BenchHistoryWords.MORE_TIMES) : Stream.empty())
                .toList();
    }

    private static Trends.Curve curve(Course course, Curve curve) {
        return new Trends.Curve(
                BenchHistoryWords.title(curve),
                curve.isTime(),
                curve.points().stream()
                        .map(point ->
                                new Trends.Point(Visible.of(point.build()), Visible.of(point.at()), point.value()))
                        .toList(),
                curve.steps().stream()
                        .map(step -> new Trends.Step(step.at(), BenchHistoryWords.of(course, curve, step)))
                        .toList(),
                curve.latest());
    }
}
