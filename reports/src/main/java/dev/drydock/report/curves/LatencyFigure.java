package dev.drydock.report.curves;

import dev.drydock.record.Comparing;
import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.sweep.AxisLabels;
import dev.drydock.report.sweep.Marks;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Figures of how latency is distributed: in one variant, in those of a comparison, and in all of a run. */
public final class LatencyFigure {
    /** Number of curves in one plot, where nothing divides them. */
    private static final int MOST_CURVES = 12;

    private static final int MOST_PLOTS = 4;
    private static final int MOST_ROWS = 30;

    private static final String CURVES = "Curves are of all trials together; markers are means over the trials. ";

    private final RunRecord run;
    private final Labels labels;
    private final Marks marks;

    public LatencyFigure(RunRecord run) {
        this.run = run;
        this.labels = new Labels(run);
        this.marks = new Marks(run);
    }

    /** Returns a figure with a curve for each kind of operation of a variant; empty if none succeeded. */
    public Optional<PaperFigure> of(String name, VariantRecord variant) {
        List<String> kinds = variant.latencies().keySet().stream()
                .filter(kind -> new LatencyCurves(marks, kind).isIn(variant))
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < kinds.size(); i++) {
            String legend = kinds.size() == 1 ? "" : Titles.ofTime(kinds.get(i));
            lines.addAll(new LatencyCurves(marks, kinds.get(i)).overPercentile(variant, legend, Look.of(i)));
        }
        if (kinds.isEmpty()) {
            return Optional.empty();
        }
        String what = kinds.size() == 1 ? Titles.ofTime(kinds.getFirst()) : "Latency";
        return Optional.of(curves(name, what, labels.with(variant.settings()), Map.of("", lines)));
    }

    /** Returns a figure of the times that a measure sums up, with a curve for each variant; empty if none has them. */
    public Optional<PaperFigure> of(Measure measure) {
        String kind = kind(measure.name());
        LatencyCurves curves = new LatencyCurves(marks, kind);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < run.variants().size(); i++) {
            VariantRecord variant = run.variants().get(i);
            if (curves.isIn(variant)) {
                lines.addAll(curves.overPercentile(variant, labels.of(variant.settings()), Look.of(i)));
            }
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(curves("latency", Titles.ofTime(kind), "", Map.of("", lines)));
    }

    /** Returns a figure of the compared variants; empty if the comparison is not about a latency. */
    public Optional<PaperFigure> of(String name, Contest contest) {
        Comparing terms = contest.terms();
        Map<String, String> shared =
                Ranking.sharedSettings(terms, contest.records().getFirst());
        return several(name, kind(terms.measure()), labels.with(shared), contest.records(), variant -> {
            Map<String, String> own = new TreeMap<>(variant.settings());
            own.keySet().removeAll(shared.keySet());
            return labels.of(own);
        });
    }

    /** Returns a figure of all variants, and of the kind of operation that the run is about; empty if fewer than two have it. */
    public Optional<PaperFigure> ofAll(String name) {
        List<String> kinds = run.variants().stream()
                .flatMap(variant -> variant.latencies().keySet().stream())
                .distinct()
                .toList();
        Stream<String> asked = MeasureOrder.acrossVariants(Variants.begun(run)).stream()
                .filter(measure -> measure.is(Traits.Kind.LATENCY))
                .map(Measure::name);
        return Stream.concat(
                        Stream.concat(MeasureOrder.names(run, MeasureOrder.Reason.NAMED), asked)
                                .map(LatencyFigure::kind),
                        kinds.stream())
                .filter(kind -> run.variants().stream()
                                .filter(new LatencyCurves(marks, kind)::isIn)
                                .count()
                        > 1)
                .findFirst()
                .flatMap(kind -> alongAxis(name, kind)
                        .or(() -> several(name, kind, "", run.variants(), variant -> labels.of(variant.settings()))));
    }

    private static String kind(String measure) {
        return measure.substring(0, Math.max(0, measure.lastIndexOf('.')));
    }

    /**
     * Divides a sweep over a number among plots: one of curves for each of its lines, or, if that would be too many
     * plots or curves, one for each percentile over the key.
     */
    private Optional<PaperFigure> alongAxis(String name, String kind) {
        Optional<SweptAxis> found =
                SweptAxis.main(run).filter(axis -> axis.lines().size() <= LineChart.MOST_LINES);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        SweptAxis axis = found.get();
        LatencyCurves curves = new LatencyCurves(marks, kind);
        Map<String, List<Line>> plots = new LinkedHashMap<>();
        if (axis.values().size() <= LineChart.MOST_LINES && axis.lines().size() <= MOST_PLOTS) {
            for (SweptAxis.Line line : axis.lines()) {
                List<Line> lines = plots.computeIfAbsent(labels.of(line.settings()), label -> new ArrayList<>());
                line.variants().stream()
                        .filter(curves::isIn)
                        .forEach(variant -> lines.addAll(curves.overPercentile(
                                variant,
                                new AxisLabels(axis).named(labels, variant),
                                Look.of(axis.values().indexOf(axis.at(variant))))));
            }
            return Optional.of(curves(name, Titles.ofTime(kind), "", plots));
        }
        for (int i = 0; i < axis.lines().size(); i++) {
            SweptAxis.Line line = axis.lines().get(i);
            for (Line percentile : curves.over(line.variants(), axis::at, Line.Style.MEANS)) {
                boolean alone = axis.lines().size() == 1;
                plots.computeIfAbsent(alone ? "" : percentile.name(), label -> new ArrayList<>())
                        .add(
                                alone
                                        ? percentile
                                        : new Line(
                                                labels.of(line.settings()),
                                                Line.Style.MEANS,
                                                Look.of(i),
                                                percentile.points()));
            }
        }
        return Optional.of(
                percentiles(name, Titles.ofTime(kind), marks.caption(true), new AxisLabels(axis).scale(labels), plots));
    }

    /** Shows few variants as curves, more as rows with their percentiles, and still more as percentiles over their numbers. */
    private Optional<PaperFigure> several(
            String name, String kind, String with, List<VariantRecord> all, Function<VariantRecord, String> names) {
        LatencyCurves curves = new LatencyCurves(marks, kind);
        List<VariantRecord> variants = all.stream().filter(curves::isIn).toList();
        if (variants.size() < 2) {
            return Optional.empty();
        }
        String what = Titles.ofTime(kind);
        int missing = all.size() - variants.size();
        String details = with + (missing == 0 ? "" : missing + " of " + all.size() + " variants have no such times. ");
        if (variants.size() <= MOST_CURVES) {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < variants.size(); i++) {
                lines.addAll(curves.overPercentile(variants.get(i), names.apply(variants.get(i)), Look.of(i)));
            }
            return Optional.of(curves(name, what, details, Map.of("", lines)));
        }
        if (variants.size() <= MOST_ROWS) {
            List<Line> lines = curves.inRows(variants);
            Plot plot = new Plot("", Scale.rows(variants.stream().map(names).toList()), lines);
            return Optional.of(labels.figure(
                    name,
                    what + ": percentiles",
                    details + marks.caption(true),
                    new LineChart(latency(what, Line.places(lines)), plot)));
        }
        IdentityHashMap<VariantRecord, Double> numbers = new IdentityHashMap<>();
        run.variants().forEach(variant -> numbers.put(variant, numbers.size() + 1.0));
        Scale x = Scale.swept(
                FigureOptions.Axis.FREE.orLabelled("Variant, as numbered in measures.csv"),
                Quantities.scale(1, Measure.Unit.COUNT),
                IntStream.rangeClosed(1, numbers.size())
                        .mapToObj(i -> (double) i)
                        .toList());
        return Optional.of(percentiles(
                name,
                what,
                details + marks.caption(false),
                x,
                Map.of("", curves.over(all, numbers::get, Line.Style.CURVE))));
    }

    private PaperFigure curves(String name, String what, String details, Map<String, List<Line>> plots) {
        double most = Line.places(all(plots)).stream().map(Estimate::value).reduce(0.9, Math::max);
        Scale x = Scale.percentiles(labels.axis(FigureOptions.PERCENTILE, "Percentile"), most);
        return labels.figure(
                name, what + " by percentile", details + CURVES + marks.caption(true), chart(x, what, plots));
    }

    private PaperFigure percentiles(String name, String what, String details, Scale x, Map<String, List<Line>> plots) {
        return labels.figure(name, what + ": percentiles", details, chart(x, what, plots));
    }

    /** All plots have the same axes. */
    private LineChart chart(Scale x, String what, Map<String, List<Line>> lines) {
        Scale y = latency(what, Line.heights(all(lines), x));
        List<Plot> plots = new ArrayList<>();
        lines.forEach((label, some) -> plots.add(new Plot(label, y, some)));
        return new LineChart(x, plots, List.of());
    }

    private Scale latency(String what, List<Estimate> values) {
        return Scale.distributed(labels.axis(FigureOptions.LATENCY, what), Measure.Unit.NANOSECONDS, values);
    }

    private static List<Line> all(Map<String, List<Line>> plots) {
        return plots.values().stream().flatMap(List::stream).toList();
    }
}
