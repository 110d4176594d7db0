package dev.drydock.report.live;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Distribution;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Point;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.wording.Titles;
import dev.drydock.report.wording.VariantWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Figure of the latency distributions of a live run and its simulation. */
public final class LiveFigure {
    private LiveFigure() {}

    /** Shows the first variant, with a plot for each kind of operation; empty if the runs have none in common. */
    public static Optional<PaperFigure> of(RunRecord run, LiveComparison comparison) {
        OfVariant variant = comparison.variants().getFirst();
        Labels labels = new Labels(run);
        Scale y = Scale.measured(
                labels.axis(FigureOptions.SHARE, "Share at or below"),
                Measure.Unit.SHARE,
                List.of(Value.exact(0), Value.exact(1)));
        List<LineChart.Plot> plots = new ArrayList<>();
        List<Line> all = new ArrayList<>();
        for (Distribution kind : variant.kinds()) {
            List<Line> lines = List.of(line("Measured", 0, kind.measured()), line("Simulated", 1, kind.simulated()));
            plots.add(new LineChart.Plot(Titles.ofTime(kind.kind()), y, lines));
            all.addAll(lines);
        }
        if (plots.isEmpty()) {
            return Optional.empty();
        }
        Scale x = Scale.distributed(
                labels.axis(FigureOptions.LATENCY, "Latency"), Measure.Unit.NANOSECONDS, Line.places(all));
        return Optional.of(labels.figure(
                "simulated-measured",
                "Distribution of latency, measured and simulated",
                (variant.settings().isEmpty() ? "" : "With " + variant.settings() + ". ") + "Trials: "
                        + variant.measuredTrials() + " measured, " + variant.simulatedTrials() + " simulated; "
                        + VariantWords.origin(run) + ".",
                new LineChart(x, plots, List.of())));
    }

    private static Line line(String name, int index, List<Point> points) {
        return new Line(
                name,
                Line.Style.CURVE,
                Look.of(index),
                points.stream()
                        .map(point -> Line.Point.at((double) point.nanos(), point.share()))
                        .toList());
    }
}
