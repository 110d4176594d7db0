package dev.drydock.report.curves;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Curves;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.sweep.Marks;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The figure of the distribution of a measure over the trials. */
public final class DistributionFigure {
    /** Curves of further variants would hide the others. */
    private static final int MOST_CURVES = 24;

    private DistributionFigure() {}

    /** Returns a figure with one curve for each variant; empty if no variant has enough trials. */
    public static Optional<PaperFigure> of(RunRecord run, String name) {
        Labels labels = new Labels(run);
        List<Line> lines = new ArrayList<>();
        Measure measure = null;
        for (VariantRecord variant : run.variants()) {
            Optional<MeasureSummary> summary = Variants.summary(variant, name)
                    .filter(each -> each.samples().size() >= PageData.TRIALS_FOR_DISTRIBUTION);
            if (summary.isPresent()) {
                measure = summary.get().measure();
                lines.add(new Line(
                        labels.of(variant.settings()), Line.Style.CURVE, Look.of(lines.size()), steps(summary.get())));
            }
        }
        if (measure == null) {
            return Optional.empty();
        }
        List<Line> shown = lines.subList(0, Math.min(MOST_CURVES, lines.size()));
        Scale x = Scale.measured(labels.axis(measure), measure.unit(), Line.places(shown));
        Scale y = Scale.measured(
                labels.axis(FigureOptions.SHARE, "Share of the trials"),
                Measure.Unit.SHARE,
                List.of(Value.exact(0), Value.exact(1)));
        return Optional.of(labels.figure(
                "distribution-" + name,
                measure.title() + ": distribution across trials",
                (shown.size() < lines.size() ? "The first " + MOST_CURVES + " of " + lines.size() + " variants. " : "")
                        + "A curve that ends below 100 % includes trials that ended before the value was known. "
                        + new Marks(run).source(),
                new LineChart(x, new LineChart.Plot("", y, shown))));
    }

    private static List<Line.Point> steps(MeasureSummary summary) {
        List<Line.Point> steps = new ArrayList<>();
        double share = 0;
        for (Curves.CdfPoint point : Curves.cdf(summary)) {
            steps.add(Line.Point.at(point.value(), share));
            steps.add(Line.Point.at(point.value(), point.share()));
            share = point.share();
        }
        return steps;
    }
}
