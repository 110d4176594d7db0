package dev.drydock.cli.bench;

import dev.drydock.regression.history.BenchmarkHistory;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.report.trend.Trends;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.scenario.text.Visible;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Curves of a history, grouped by benchmark; those with the newest steps come first. */
final class BenchHistoryCurves {
    private final ResultHistory history;
    private final BenchLabels labels;
    private final List<BenchmarkHistory> benchmarks;

    BenchHistoryCurves(ResultHistory history) {
        this.history = history;
        this.labels = new BenchLabels(
                history.benchmarks().stream().map(BenchmarkHistory::benchmark).toList());
        // The sort is stable, so equal ones stay ordered by name.
        this.benchmarks = history.benchmarks().stream()
                .sorted(Comparator.comparing(BenchmarkHistory::newestStep).reversed())
                .toList();
    }

    List<BenchmarkHistory> benchmarks() {
        return benchmarks;
    }

    String label(BenchmarkHistory own) {
        return labels.of(own.benchmark());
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
        List<Trends.Benchmark> shown = benchmarks.stream()
                .map(own -> new Trends.Benchmark(
                        label(own),
                        own.curves().stream().map(curve -> curve(own, curve)).toList(),
                        own.hasTooFew(),
                        doubts(own)))
                .toList();
        return new Trends(Visible.of(name), history.results(), shown, DrydockVersion.number());
    }

    private static List<String> doubts(BenchmarkHistory own) {
        return Stream.concat(
                        BenchHistoryWords.doubts(own).stream(),
                        own.needsMoreTimes() ? Stream.of(BenchHistoryWords.MORE_TIMES) : Stream.empty())
                .toList();
    }

    private static Trends.Curve curve(BenchmarkHistory own, Curve curve) {
        return new Trends.Curve(
                BenchHistoryWords.title(own, curve),
                curve.isTime(),
                curve.points().stream()
                        .map(point ->
                                new Trends.Point(Visible.of(point.build()), Visible.of(point.at()), point.value()))
                        .toList(),
                curve.steps().stream()
                        .map(step -> new Trends.Step(step.at(), BenchHistoryWords.of(own, curve, step)))
                        .toList(),
                curve.latest());
    }
}
