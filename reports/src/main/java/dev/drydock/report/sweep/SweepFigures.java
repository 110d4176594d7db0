package dev.drydock.report.sweep;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.svg.HeatMap;
import dev.drydock.report.svg.LineChart;
import dev.drydock.report.svg.Scale;
import dev.drydock.report.svg.Value;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.report.wording.WrittenBound;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of a sweep over numbers: curves over a key, heat maps over two, and latency over throughput. */
public final class SweepFigures {
    /** Larger sweeps get curves over their first axis only. */
    private static final int MOST_FOR_ALL_AXES = 200;

    /** Files of one measure, of a run that has many curves. */
    private static final int MOST_FILES = 12;

    /** A second key with so many values is easier to read in a heat map than in curves. */
    private static final int MANY_VALUES = 5;

    private final RunRecord run;
    private final List<SweptAxis> axes;
    private final Marks marks;
    private final List<View> views = new ArrayList<>();
    private final Map<String, String> names = new TreeMap<>();

    /**
     * A figure of one measure.
     *
     * @param view what distinguishes it from the measure's other figures, such as {@code over load}
     */
    public record Figure(String view, String file, String svg) {}

    /** A way to show measures; it draws none for a measure that it does not suit. */
    private record View(String name, String file, BiFunction<Measure, String, Optional<String>> draw) {}

    /** Prepares the figures of a run, including its variants without a trial. */
    public SweepFigures(RunRecord run) {
        this.run = run;
        this.axes = SweptAxis.of(run);
        this.marks = new Marks(run);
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

    /** Returns the figures of the main measures by the names of their files; none if no number is swept. */
    public SortedMap<String, String> files() {
        SortedMap<String, String> files = new TreeMap<>();
        for (Measure measure : views.isEmpty() ? List.<Measure>of() : SweepMeasures.inFiles(Variants.begun(run))) {
            of(measure).stream().limit(MOST_FILES).forEach(figure -> files.put(figure.file(), figure.svg()));
        }
        return files;
    }

    /** Returns the figures of a measure, the most informative first. */
    public List<Figure> of(Measure measure) {
        return views.stream()
                .flatMap(view -> view
                        .draw()
                        .apply(measure, run.title() + ". " + measure.title() + ": " + view.name())
                        .map(svg ->
                                new Figure(view.name(), "sweep-" + plain(measure.name()) + view.file() + ".svg", svg))
                        .stream())
                .toList();
    }

    private static String plain(String name) {
        return VariantWords.shortened(name, 80).replaceAll("[^A-Za-z0-9._-]+", "_");
    }

    private void addCurves(SweptAxis axis) {
        List<Panel> panels = Panel.of(axis, this::named);
        for (int i = 0; i < panels.size(); i++) {
            Panel panel = panels.get(i);
            String number = panels.size() == 1 ? "" : "-" + (i + 1);
            String which = panel.label().isEmpty() ? "" : ", " + panel.label();
            views.add(new View(
                    "over " + axis.name() + which,
                    "-over-" + plain(axis.name()) + number,
                    (measure, title) -> overKey(axis, panel, measure, title)));
            if (axis.isLoad()) {
                views.add(new View(
                        "over throughput as " + axis.name() + " changes" + which,
                        "-over-throughput-by-" + plain(axis.name()) + number,
                        (measure, title) -> overThroughput(axis, panel, measure, title)));
            }
        }
    }

    private Optional<String> overKey(SweptAxis axis, Panel panel, Measure measure, String title) {
        List<LineChart.Line> lines = lines(
                panel, measure, variant -> Optional.of(exact(axis.at(variant))), curve -> boundaries(axis, curve));
        return chart(Scale.swept(axis.title(), axis.unit(), axis.values()), measure, lines)
                .map(chart -> chart.svg(title, caption(panel.shared(), axis) + marks.caption(true)));
    }

    /** Returns a number that comes from no sample and has no interval. */
    private static Estimate exact(double value) {
        return new Estimate(value, value, value, 1, 0);
    }

    private Optional<String> overThroughput(SweptAxis axis, Panel panel, Measure latency, String title) {
        if (!latency.is(Traits.Kind.LATENCY)) {
            return Optional.empty();
        }
        String name = latency.traits().ownable() ? latency.sibling(Measures.GOODPUT) : Measures.THROUGHPUT;
        List<MeasureSummary> rates = panel.curves().values().stream()
                .flatMap(List::stream)
                .flatMap(variant -> Variants.summary(variant, name).stream())
                .toList();
        if (rates.isEmpty()) {
            return Optional.empty();
        }
        Measure rate = rates.getFirst().measure();
        Scale x = Scale.measured(
                rate.title(),
                rate.unit(),
                rates.stream().map(MeasureSummary::mean).toList());
        return chart(
                        x,
                        latency,
                        lines(
                                panel,
                                latency,
                                variant -> Variants.summary(variant, name).map(MeasureSummary::mean),
                                curve -> List.of()))
                .map(chart -> chart.svg(
                        title,
                        "One point for each value of " + axis.name() + ". " + caption(panel.shared(), axis)
                                + marks.caption(true)));
    }

    private List<LineChart.Line> lines(
            Panel panel,
            Measure measure,
            Function<VariantRecord, Optional<Estimate>> x,
            Function<List<VariantRecord>, List<Estimate>> boundaries) {
        return panel.curves().entrySet().stream()
                .map(curve -> new LineChart.Line(
                        curve.getKey(),
                        curve.getValue().stream()
                                .map(variant -> new LineChart.Point(x.apply(variant), marks.value(variant, measure)))
                                .toList(),
                        boundaries.apply(curve.getValue())))
                .toList();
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
        return Stream.ofNullable(run.search())
                .flatMap(search -> search.conditions().stream())
                .flatMap(condition -> run.variants().stream()
                        .flatMap(variant -> WrittenBound.of(condition, variant).stream())
                        .limit(1)
                        .filter(bound -> bound.measure().name().equals(measure.name()))
                        .map(bound -> new LineChart.Level("bound: " + WrittenBound.words(bound), bound.value())))
                .toList();
    }

    private Optional<LineChart> chart(Scale x, Measure measure, List<LineChart.Line> lines) {
        List<Estimate> means = lines.stream()
                .flatMap(line -> line.points().stream())
                .flatMap(point -> point.y().mean().stream())
                .toList();
        List<LineChart.Level> bounds = means.isEmpty() ? List.of() : bounds(measure);
        return scale(measure, Stream.concat(means.stream(), bounds.stream().map(bound -> exact(bound.y()))))
                .map(y -> new LineChart(x, y, lines, bounds));
    }

    private static Optional<Scale> scale(Measure measure, Stream<Estimate> means) {
        return Optional.of(means.toList())
                .filter(all -> !all.isEmpty())
                .map(all -> Scale.measured(measure.title(), measure.unit(), all));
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
                String label = named(grid.getKey());
                views.add(new View(
                        "heat map of " + x.name() + " and " + y.name() + (label.isEmpty() ? "" : ", " + label),
                        "-heat-map" + (grids.size() == 1 ? "" : "-" + number),
                        (measure, title) -> heatMap(x, y, cells, measure)
                                .map(map -> map.svg(title, caption(label, x, y) + marks.caption(false)))));
            }
        }
    }

    /** The colours of all maps of a measure mean the same. */
    private Optional<HeatMap> heatMap(SweptAxis x, SweptAxis y, List<VariantRecord> cells, Measure measure) {
        List<Value> values =
                cells.stream().map(cell -> marks.value(cell, measure)).toList();
        return scale(
                        measure,
                        run.variants().stream()
                                .flatMap(variant -> Variants.summary(variant, measure.name()).stream())
                                .map(summary -> exact(summary.mean().value())))
                .map(colour -> new HeatMap(side(x), side(y), colour, measure.unit(), values));
    }

    private static HeatMap.Side side(SweptAxis axis) {
        return new HeatMap.Side(axis.title(), axis.unit(), axis.values());
    }

    /** Names the settings that all of a figure shares, and the keys that change with its axes. */
    private String caption(String shared, SweptAxis... shown) {
        StringBuilder caption = new StringBuilder(shared.isEmpty() ? "" : "With " + shared + ". ");
        for (SweptAxis axis : shown) {
            caption.append(axis.together(run)
                    .map(words -> RunOutcome.capital(words) + ". ")
                    .orElse(""));
        }
        return caption.toString();
    }

    private String named(SortedMap<String, String> settings) {
        return settings.entrySet().stream()
                .map(each -> names.computeIfAbsent(each.getKey(), key -> VariantNames.shortKey(run, key) + " = ")
                        + VariantNames.shown(each.getValue()))
                .collect(Collectors.joining(", "));
    }
}
