package dev.drydock.report.curves;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Curves;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Value;
import dev.drydock.report.sweep.Marks;
import dev.drydock.report.sweep.TheoryLines;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/** Makes the lines that show how the times of one kind of operation are distributed. */
final class LatencyCurves {
    /** The percentiles that each trial measures. */
    private static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p999");

    private final Marks marks;
    private final String kind;

    LatencyCurves(Marks marks, String kind) {
        this.marks = marks;
        this.kind = kind;
    }

    /** Returns true if a variant has times of this kind. */
    boolean isIn(VariantRecord variant) {
        Histogram histogram = variant.latencies().get(kind);
        return histogram != null && histogram.getTotalCount() > 0;
    }

    /** Returns latency over the percentile: the curve of all trials together, the means of single trials, and theory. */
    List<Line> overPercentile(VariantRecord variant, String name, Look look) {
        List<Curves.PercentilePoint> points =
                Curves.percentiles(variant.latencies().get(kind));
        // The shortest of many times can be decades below all others, and would stretch the axis.
        boolean outlier =
                points.size() > 1 && points.get(0).nanos() < points.get(1).nanos() / 3;
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(
                name,
                Line.Style.CURVE,
                look,
                points.stream()
                        .skip(outlier ? 1 : 0)
                        .map(point -> Line.Point.at(point.percentile() / 100, point.nanos()))
                        .toList()));
        List<Line.Point> means = new ArrayList<>();
        List<Line.Point> exact = new ArrayList<>();
        for (Measure measure : percentiles(List.of(variant))) {
            double at = measure.traits().quantile();
            if (100 * at <= points.getLast().percentile()) {
                means.add(Line.Point.at(at, marks.value(variant, measure)));
                TheoryLines.known(variant, measure)
                        .filter(known -> !known.limit())
                        .ifPresent(known -> exact.add(Line.Point.at(at, known.exact())));
            }
        }
        lines.add(new Line(name, Line.Style.POINTS, look, means));
        if (!exact.isEmpty()) {
            lines.add(new Line(name, Line.Style.POINTS, Look.EXACT, exact));
        }
        return lines;
    }

    /** Returns a line for each percentile, over a number that each variant has. */
    List<Line> over(List<VariantRecord> variants, Function<VariantRecord, Double> number, Line.Style style) {
        List<Line> lines = new ArrayList<>();
        for (Measure measure : percentiles(variants)) {
            List<Line.Point> points = variants.stream()
                    .map(variant -> Line.Point.at(number.apply(variant), marks.value(variant, measure)))
                    .toList();
            lines.add(new Line(name(measure), style, look(measure), points));
        }
        return lines;
    }

    /** Returns a line for each percentile, with the latency across and a row for each variant. */
    List<Line> inRows(List<VariantRecord> variants) {
        List<Line> lines = new ArrayList<>();
        for (Measure measure : percentiles(variants)) {
            List<Line.Point> points = new ArrayList<>();
            for (int row = 0; row < variants.size(); row++) {
                Value value = marks.value(variants.get(row), measure);
                Optional<Estimate> place = Optional.of(Value.exact(row));
                points.add(new Line.Point(value.mean(), new Value(place, value.marks())));
            }
            lines.add(new Line(name(measure), Line.Style.POINTS, look(measure), points));
        }
        return lines;
    }

    private List<Measure> percentiles(List<VariantRecord> variants) {
        return PERCENTILES.stream()
                .flatMap(name -> variants.stream()
                        .flatMap(variant -> Variants.summary(variant, kind + "." + name).stream())
                        .limit(1))
                .map(summary -> summary.measure())
                .toList();
    }

    private String percentile(Measure measure) {
        return measure.name().substring(kind.length() + 1);
    }

    private String name(Measure measure) {
        return percentile(measure).replace("p50", "Median").replace("p999", "p99.9");
    }

    private Look look(Measure measure) {
        return Look.of(PERCENTILES.indexOf(percentile(measure)));
    }
}
