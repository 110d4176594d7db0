package dev.drydock.report.servers;

import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.sweep.Marks;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Figures of the median and the p99 latency at each place of a group's clients, with the variants side by side. */
public final class PlaceFigures {
    private final RunRecord run;
    private final List<String> places;
    private final String kind;
    private final Labels labels;
    private final Marks marks;

    private PlaceFigures(RunRecord run, List<String> places) {
        String shown = ClientPlacesSection.shown(run);
        this.run = run;
        this.places = places;
        this.kind = shown.substring(0, shown.indexOf('.'));
        this.labels = new Labels(run);
        this.marks = new Marks(run);
    }

    /** Returns as few figures as keep the variants apart; none unless clients are at several places. */
    public static List<PaperFigure> of(RunRecord run) {
        List<String> places = ClientPlacesSection.places(run);
        int count = places.isEmpty()
                ? 0
                : Math.min(ClientPlacesSection.MAX_VARIANTS, run.variants().size());
        int parts = (count + LineChart.MOST_LINES - 1) / LineChart.MOST_LINES;
        List<PaperFigure> figures = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            new PlaceFigures(run, places)
                    .figure(parts == 1 ? "" : "-" + (i + 1), i * count / parts, (i + 1) * count / parts)
                    .ifPresent(figures::add);
        }
        return figures;
    }

    private Optional<PaperFigure> figure(String suffix, int from, int until) {
        int count = until - from;
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            VariantRecord variant = run.variants().get(from + i);
            List<Line.Point> points = new ArrayList<>();
            for (int row = 0; row < places.size(); row++) {
                point(variant, places.get(row), row + (i + 1.0) / (count + 1) - 0.5)
                        .ifPresent(points::add);
            }
            lines.add(new Line(labels.of(variant.settings()), Line.Style.PERCENTILES, Look.of(i), points));
        }
        List<Estimate> bars = Line.places(lines);
        if (bars.isEmpty()) {
            return Optional.empty();
        }
        String latency = kind.equals("all") ? "Latency" : RunOutcome.capital(kind) + " latency";
        Scale x = Scale.measured(
                labels.axis(FigureOptions.LATENCY, latency + ", median and p99"),
                Measure.Unit.NANOSECONDS,
                bars.stream()
                        .flatMap(bar -> Stream.of(0.0, bar.value(), bar.high()))
                        .map(Value::exact)
                        .toList());
        return Optional.of(labels.figure(
                "latency-by-place" + suffix,
                latency + " by the place of the client",
                "A bar ends at the median, and its whisker at the p99. "
                        + (bars.size() < count * places.size()
                                ? "A bar is missing where no such operation succeeded. "
                                : "")
                        + (count < run.variants().size()
                                ? "Variants " + (from + 1) + " to " + until + " of "
                                        + run.variants().size() + ". "
                                : "")
                        + marks.caption(false),
                new LineChart(x, new LineChart.Plot("", Scale.rows(places), lines))));
    }

    /** A point has the marks of its p99, which is spoilt sooner than the median. */
    private Optional<Line.Point> point(VariantRecord variant, String place, double row) {
        return Variants.summary(variant, PlaceMeasures.name(place, kind + ".p50"))
                .map(MeasureSummary::mean)
                .flatMap(median -> Variants.summary(variant, PlaceMeasures.name(place, kind + ".p99"))
                        .map(tail -> new Line.Point(
                                Optional.of(new Estimate(
                                        median.value(),
                                        median.value(),
                                        tail.mean().value(),
                                        1,
                                        median.samples())),
                                new Value(
                                        Optional.of(Value.exact(row)),
                                        marks.value(variant, tail.measure()).marks()))));
    }
}
