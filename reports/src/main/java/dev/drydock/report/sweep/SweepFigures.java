package dev.drydock.report.sweep;

import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Chart;
import dev.drydock.report.figure.HeatMap;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.wording.BottleneckWords;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.report.wording.Titles;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.report.wording.WrittenBound;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The figures of a sweep over numbers: curves over a key, heat maps over two, and latency over throughput. */
public final class SweepFigures {
    /** Larger sweeps get curves over their first axis only. */
    private static final int MOST_FOR_ALL_AXES = 200;

    /** Files of one measure, of a run that has many curves. */
    private static final int MOST_FILES = 12;

    /** A second key with so many values is easier to read in a heat map than in curves. */
    private static final int MANY_VALUES = 5;

    /** Plots below each other in one figure. */
    private static final int MOST_PLOTS = 4;

    private final RunRecord run;
    private final Optional<LoadCurves> load;
    private final List<SweptAxis> axes;
    private final Marks marks;
    private final List<View> views = new ArrayList<>();
    private final Labels labels;

    /**
     * A figure of one measure.
     *
     * @param view what distinguishes it from the measure's other figures, such as {@code over load}
     */
    public record Figure(String view, PaperFigure paper) {}

    /** A way to show measures; it draws none for a measure that it does not suit. */
    private record View(String name, String file, Function<Measure, Optional<Shown>> draw) {}

    /** A chart, what its horizontal axis or its cells show, and the rest of its caption. */
    private record Shown(Chart chart, String over, String details) {}

    /** Prepares the figures of a run, including its variants without a trial. */
    public SweepFigures(RunRecord run) {
        this.run = run;
        this.axes = SweptAxis.of(run);
        this.marks = new Marks(run);
        this.labels = new Labels(run);
        this.load = LoadCurves.of(run);
        load.ifPresent(curves -> addLoadCurves(curves.axis()));
        boolean mapsFirst = axes.size() > 1 && axes.get(1).values().size() >= MANY_VALUES;
        if (mapsFirst) {
            addHeatMaps(axes.get(0), axes.get(1));
        }
        for (int i = 0; i < axes.size(); i++) {
            if (i == 0 || (axes.get(i).isCurved() && run.variants().size() <= MOST_FOR_ALL_AXES)) {
                addCurves(axes.get(i));
            }
        }
        if (axes.size() > 1 && !mapsFirst) {
            addHeatMaps(axes.get(0), axes.get(1));
        }
    }

    /** Returns the figures of the main measures; none if no number is swept. */
    public List<PaperFigure> inFiles() {
        return (views.isEmpty() ? List.<Measure>of() : MeasureOrder.inFiles(Variants.begun(run)))
                .stream()
                        .flatMap(measure -> of(measure).stream().limit(MOST_FILES))
                        .map(Figure::paper)
                        .toList();
    }

    /** Returns the first figure of a group's latency over its throughput; empty unless its load is swept. */
    public Optional<PaperFigure> ofLoad() {
        return load.flatMap(curves -> of(curves.latency()).stream().findFirst()).map(Figure::paper);
    }

    /** Returns the figures of a measure, the most informative first. */
    public List<Figure> of(Measure measure) {
        List<Figure> figures = new ArrayList<>();
        for (View view : views) {
            view.draw()
                    .apply(measure)
                    .ifPresent(shown -> figures.add(new Figure(
                            view.name(),
                            labels.figure(
                                    "sweep-" + plain(measure.name()) + view.file(),
                                    labels.axis(measure).label().orElseThrow() + " by " + shown.over(),
                                    shown.details(),
                                    shown.chart()))));
        }
        return figures;
    }

    private static String plain(String name) {
        return VariantWords.shortened(name, 80).replaceAll("[^A-Za-z0-9._-]+", "_");
    }

    private void addCurves(SweptAxis axis) {
        List<Panel> panels = Panel.of(axis, labels::of);
        for (int i = 0; i < panels.size(); i++) {
            Panel panel = panels.get(i);
            String number = panels.size() == 1 ? "" : "-" + (i + 1);
            String which = panel.label().isEmpty() ? "" : ", " + panel.label();
            views.add(new View(
                    "over " + axis.name() + which,
                    "-over-" + plain(axis.name()) + number,
                    measure -> overKey(axis, panel, measure)));
            if (axis.isLoad() && load(axis).isEmpty()) {
                addOverThroughput(axis, List.of(panel), which, number);
            }
        }
    }

    /** Adds all curves in one figure, if they fit, and then each of several panels alone. */
    private void addLoadCurves(SweptAxis axis) {
        List<Panel> panels = Panel.of(axis, labels::of);
        if (panels.size() <= MOST_PLOTS) {
            addOverThroughput(axis, panels, "", "");
        }
        for (int i = 0; panels.size() > 1 && i < panels.size(); i++) {
            addOverThroughput(axis, List.of(panels.get(i)), ", " + panels.get(i).label(), "-" + (i + 1));
        }
    }

    private void addOverThroughput(SweptAxis axis, List<Panel> panels, String which, String number) {
        views.add(new View(
                "over throughput as " + axis.name() + " changes" + which,
                "-over-throughput-by-" + plain(axis.name()) + number,
                measure -> overThroughput(axis, panels, measure)));
    }

    private Optional<Shown> overKey(SweptAxis axis, Panel panel, Measure measure) {
        List<Line> lines = lines(
                panel,
                List.of(panel),
                measure,
                variant -> Optional.of(Value.exact(axis.at(variant))),
                curve -> boundaries(axis, curve));
        return chart(new AxisLabels(axis).scale(labels), measure, List.of(lines), List.of(panel))
                .map(chart -> new Shown(
                        chart, words(new AxisLabels(axis).options(labels)), details(axis, panel, measure, lines)));
    }

    private static String words(FigureOptions.Axis axis) {
        return Titles.lower(axis.label().orElseThrow());
    }

    private String details(SweptAxis axis, Panel panel, Measure measure, List<Line> lines) {
        return caption(panel.shared(), axis) + TheoryLines.models(panel.curves(), measure, lines) + marks.caption(true);
    }

    /** Draws a plot for each panel, all with the same axes. */
    private Optional<Shown> overThroughput(SweptAxis axis, List<Panel> panels, Measure latency) {
        if (!latency.is(Traits.Kind.LATENCY)) {
            return Optional.empty();
        }
        String name = latency.traits().ownable() ? latency.sibling(Measures.GOODPUT) : Measures.THROUGHPUT;
        // Panels with the same curves share a legend, which cannot name the bottlenecks of each.
        boolean repeated = panels.stream().map(Panel::shared).distinct().count() > 1;
        List<Panel> named = repeated
                ? panels
                : panels.stream().map(panel -> withBottlenecks(axis, panel)).toList();
        List<List<Line>> plots = named.stream()
                .map(panel -> lines(
                        panel,
                        named,
                        latency,
                        variant -> Variants.summary(variant, name).map(MeasureSummary::mean),
                        curve -> List.of()))
                .toList();
        List<Line> lines = plots.stream().flatMap(List::stream).toList();
        List<Estimate> rates = new ArrayList<>(Line.places(lines));
        if (rates.isEmpty()) {
            return Optional.empty();
        }
        // Capacities are compared on a linear axis from 0.
        load(axis).ifPresent(any -> rates.add(Value.exact(0)));
        Measure rate = Variants.measure(run, name).orElseThrow();
        Scale x = Scale.measured(labels.axis(rate), rate.unit(), rates);
        boolean limits = !repeated
                && load(axis).stream()
                        .flatMap(curves -> curves.peaks().stream())
                        .anyMatch(peak -> BottleneckWords.ofCurve(peak).isPresent());
        return chart(x, latency, plots, panels)
                .map(chart -> new Shown(
                        chart,
                        words(labels.axis(rate)),
                        "Each point is one value of '" + axis.name() + "'. "
                                + (limits ? "The legend names the bottleneck of each curve. " : "")
                                + (panels.size() == 1
                                        ? details(axis, panels.getFirst(), latency, lines)
                                        : caption("", axis) + marks.caption(true))));
    }

    private Optional<LoadCurves> load(SweptAxis axis) {
        return load.filter(curves -> curves.axis().key().equals(axis.key()));
    }

    /** Gives the load curves of a group their full names, and adds their bottlenecks. */
    private Panel withBottlenecks(SweptAxis axis, Panel panel) {
        if (load(axis).isEmpty()) {
            return panel;
        }
        Map<String, List<VariantRecord>> curves = new LinkedHashMap<>();
        panel.curves().forEach((own, variants) -> {
            String name = panel.shared().isEmpty()
                    ? own
                    : labels.of(SweptAxis.only(variants.getFirst().settings(), axis.rest()));
            curves.put(
                    BottleneckWords.ofCurve(load.orElseThrow().peak(variants.getFirst()))
                            .map(limit -> name.isEmpty() ? "Bottleneck: " + limit : name + " (" + limit + ")")
                            .orElse(name),
                    variants);
        });
        return new Panel(panel.shared(), panel.part(), curves);
    }

    private List<Line> lines(
            Panel panel,
            List<Panel> all,
            Measure measure,
            Function<VariantRecord, Optional<Estimate>> x,
            Function<List<VariantRecord>, List<Estimate>> boundaries) {
        List<Line> lines = new ArrayList<>();
        List<String> names = all.stream()
                .flatMap(each -> each.curves().keySet().stream())
                .distinct()
                .toList();
        for (Map.Entry<String, List<VariantRecord>> curve : panel.curves().entrySet()) {
            List<VariantRecord> variants = curve.getValue();
            List<Line.Point> points = variants.stream()
                    .map(variant -> new Line.Point(x.apply(variant), marks.value(variant, measure)))
                    .toList();
            Line simulated = new Line(
                    curve.getKey(),
                    Line.Style.MEANS,
                    Look.of(names.indexOf(curve.getKey())),
                    points,
                    boundaries.apply(variants));
            lines.addAll(TheoryLines.with(simulated, variants, measure));
        }
        return lines;
    }

    /** Returns what a search found along a curve; nothing unless the axis is that of the searched key. */
    private List<Estimate> boundaries(SweptAxis axis, List<VariantRecord> curve) {
        SearchRecord search = run.search();
        if (search == null || !search.key().equals(axis.key().key())) {
            return List.of();
        }
        return search.series().stream()
                .filter(series -> series.points().stream()
                        .map(new SearchWords(run)::variant)
                        .anyMatch(curve::contains))
                .flatMap(series -> series.boundaries().stream())
                .map(found -> new Estimate(
                        found.estimate().number(),
                        Math.min(found.meets().number(), found.breaks().number()),
                        Math.max(found.meets().number(), found.breaks().number()),
                        search.confidence(),
                        0))
                .toList();
    }

    /** Returns the bounds that a search puts on a measure. */
    private List<LineChart.Level> bounds(Measure measure) {
        return Bound.ofSearch(run).stream()
                .filter(bound -> bound.measure().name().equals(measure.name()))
                .map(bound -> new LineChart.Level("bound: " + WrittenBound.words(bound), bound.value()))
                .toList();
    }

    private Optional<LineChart> chart(Scale x, Measure measure, List<List<Line>> plots, List<Panel> panels) {
        List<Line> lines = plots.stream().flatMap(List::stream).toList();
        if (lines.stream()
                .flatMap(line -> line.points().stream())
                .allMatch(point -> point.y().mean().isEmpty())) {
            return Optional.empty();
        }
        List<LineChart.Level> bounds = bounds(measure);
        List<Estimate> heights = new ArrayList<>(Line.heights(lines, x));
        bounds.forEach(bound -> heights.add(Value.exact(bound.y())));
        Scale y = Scale.measured(labels.axis(measure), measure.unit(), heights);
        return Optional.of(new LineChart(
                x,
                IntStream.range(0, plots.size())
                        .mapToObj(i -> new LineChart.Plot(
                                plots.size() == 1 ? "" : panels.get(i).label(), y, plots.get(i), bounds))
                        .toList(),
                List.of()));
    }

    /** Adds a map for each combination of the other keys in which these two form a whole grid. */
    private void addHeatMaps(SweptAxis x, SweptAxis y) {
        List<String> others = x.rest().stream().filter(y.rest()::contains).toList();
        Map<SortedMap<String, String>, List<VariantRecord>> grids =
                SweptAxis.grouped(run.variants(), VariantRecord::settings, others);
        int number = 0;
        for (Map.Entry<SortedMap<String, String>, List<VariantRecord>> grid : grids.entrySet()) {
            List<VariantRecord> cells = grid.getValue().stream()
                    .sorted(Comparator.comparingDouble(y::at).thenComparingDouble(x::at))
                    .toList();
            long places = cells.stream()
                    .map(cell -> List.of(x.at(cell), y.at(cell)))
                    .distinct()
                    .count();
            number++;
            if (places == cells.size()
                    && places == (long) x.values().size() * y.values().size()) {
                String label = labels.of(grid.getKey());
                views.add(new View(
                        "heat map of " + x.name() + " and " + y.name() + (label.isEmpty() ? "" : ", " + label),
                        "-heat-map" + (grids.size() == 1 ? "" : "-" + number),
                        measure -> heatMap(x, y, cells, measure)
                                .map(map -> new Shown(
                                        map,
                                        words(new AxisLabels(x).options(labels)) + " and "
                                                + words(new AxisLabels(y).options(labels)),
                                        caption(label, x, y) + marks.caption(false)))));
            }
        }
    }

    /** The colours of all maps of a measure mean the same. */
    private Optional<HeatMap> heatMap(SweptAxis x, SweptAxis y, List<VariantRecord> cells, Measure measure) {
        List<Value> values =
                cells.stream().map(cell -> marks.value(cell, measure)).toList();
        List<Estimate> means = Variants.summaries(run, measure.name())
                .map(summary -> Value.exact(summary.mean().value()))
                .toList();
        Scale colour = Scale.measured(labels.axis(measure), measure.unit(), means);
        return means.isEmpty()
                ? Optional.empty()
                : Optional.of(new HeatMap(side(x), side(y), colour, measure.unit(), values));
    }

    private HeatMap.Side side(SweptAxis axis) {
        return new HeatMap.Side(new AxisLabels(axis).options(labels), new AxisLabels(axis).unit(), axis.values());
    }

    /** Names the settings that all of a figure shares, and the keys that change with its axes. */
    private String caption(String shared, SweptAxis... shown) {
        StringBuilder caption = new StringBuilder(shared.isEmpty() ? "" : shared + ". ");
        for (SweptAxis axis : shown) {
            caption.append(new AxisLabels(axis)
                    .together(run)
                    .map(words -> RunOutcome.capital(words) + ". ")
                    .orElse(""));
        }
        // A caption is plain text, also on a page.
        return caption.toString().replace('`', '"');
    }
}
