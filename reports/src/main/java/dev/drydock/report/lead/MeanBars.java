package dev.drydock.report.lead;

import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.figure.Chart;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.sweep.Marks;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.SweepMatrix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The means of a measure as bars with their intervals, one for each variant. */
final class MeanBars {
    /** Rows, and bars in groups, that fit on one screen. */
    private static final int MOST_ROWS = 16;

    private static final int MOST_BARS = 30;
    private static final Look REFERENCE = new Look(Look.GREY, "", Look.of(1).marker(), 1, "");

    private final RunRecord run;
    private final Measure measure;
    private final Labels labels;
    private final Marks marks;

    MeanBars(RunRecord run, Measure measure) {
        this.run = run;
        this.measure = measure;
        this.labels = new Labels(run);
        this.marks = new Marks(run);
    }

    /** Returns the rankings of a comparison; empty if no variant has the measure. */
    Optional<Panels> ranked() {
        List<Plot> plots = new ArrayList<>();
        for (Contest contest : Contest.of(run)) {
            List<Contest.Row> rows = contest.rows().stream().limit(MOST_ROWS).toList();
            List<Line.Point> ranked = new ArrayList<>();
            List<Line.Point> references = new ArrayList<>();
            for (int i = 0; i < rows.size(); i++) {
                add(
                        rows.get(i).rank() == 0 ? references : ranked,
                        contest.records().get(rows.get(i).at()),
                        i,
                        true);
            }
            if (!rows.isEmpty() && plots.size() < Panels.MOST) {
                String name = references.isEmpty() ? "" : "Reference, not ranked";
                List<Line> lines = List.of(bars(ranked), new Line(name, Line.Style.POINTS, REFERENCE, references));
                Scale names = Scale.rows(rows.stream().map(Contest.Row::name).toList());
                plots.add(new Plot(labels.ofRanking(contest.records()), names, lines));
            }
        }
        return panels(", best first", plots);
    }

    /** Returns the variants in their own order, and in groups if two settings are swept; empty if none has the measure. */
    Optional<Panels> inOrder() {
        Optional<SweepMatrix> matrix = SweepMatrix.of(run)
                .map(labels::worded)
                .filter(some -> some.rows().size() <= MOST_ROWS);
        return panels(" by variant", List.of(matrix.map(this::grouped).orElseGet(this::listed)));
    }

    private Plot listed() {
        List<String> names = new ArrayList<>();
        List<Line.Point> points = new ArrayList<>();
        run.variants().stream().limit(MOST_ROWS).forEach(variant -> {
            add(points, variant, names.size(), true);
            names.add(labels.of(variant.settings()));
        });
        return new Plot("", Scale.rows(names), List.of(bars(points)));
    }

    private Plot grouped(SweepMatrix matrix) {
        int columns = matrix.columns().size();
        boolean fits = matrix.rows().size() * (columns + 1) <= MOST_BARS;
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
            List<Line.Point> points = new ArrayList<>();
            for (int row = 0; row < matrix.rows().size(); row++) {
                add(
                        points,
                        run.variants().get(matrix.cells().get(row).get(i)),
                        fits ? row + (i + 1.0) / (columns + 1) - 0.5 : row,
                        fits);
            }
            lines.add(new Line(
                    matrix.columnKey() + ": " + matrix.columns().get(i),
                    fits ? Line.Style.PERCENTILES : Line.Style.POINTS,
                    Look.of(i),
                    points));
        }
        return new Plot("By " + Titles.lower(matrix.rowKey()), Scale.rows(matrix.rows()), lines);
    }

    private static Line bars(List<Line.Point> points) {
        return new Line("", Line.Style.PERCENTILES, Look.of(0), points);
    }

    private void add(List<Line.Point> points, VariantRecord variant, double row, boolean labelled) {
        Value value = marks.value(variant, measure);
        if (value.mean().isPresent()) {
            String label = labelled ? Quantities.format(value.mean().get().value(), measure.unit()) : "";
            points.add(new Line.Point(value.mean(), new Value(Optional.of(Value.exact(row)), value.marks()), label));
        }
    }

    private Optional<Panels> panels(String order, List<Plot> plots) {
        List<Estimate> means = new ArrayList<>();
        plots.forEach(plot -> means.addAll(Line.places(plot.lines())));
        FigureOptions.Axis axis = labels.axis(measure);
        Scale x = Scale.measured(axis, measure.unit(), means);
        int shown = means.size();
        if (x.kind() == Scale.Kind.LINEAR) {
            means.add(Value.exact(0));
            x = Scale.measured(axis, measure.unit(), means);
        }
        List<Chart> charts = Panels.apart(x, plots);
        int all = run.variants().size();
        String part = shown < all ? shown + " of " + all + " variants are shown. " : "";
        return Optional.of(new Panels(axis.label().orElseThrow() + order, part + marks.caption(true), charts))
                .filter(any -> shown > 0);
    }
}
