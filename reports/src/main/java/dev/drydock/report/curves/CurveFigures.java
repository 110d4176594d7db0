package dev.drydock.report.curves;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.ChartStyle;
import dev.drydock.report.chart.Curves;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.Variants;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.apache.commons.math3.util.FastMath;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Figures of latency by percentile, and of the distribution of a measure over the trials. */
public final class CurveFigures {
    private static final int WIDTH = 1_000;
    private static final int HEIGHT = 440;
    private static final int MAX_NAME_LENGTH = 30;

    private CurveFigures() {}

    /** Latency of all operations of one variant; empty if no operation succeeded. */
    public static Optional<XYChart> latency(String title, VariantRecord variant) {
        XYChart chart = ChartStyle.chart(title, "percentile", "latency", WIDTH, HEIGHT);
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setYAxisLogarithmicDecadeOnly(true);
        chart.getStyler().setXAxisMin(0.0);
        ChartStyle.tickLabels(chart, CurveFigures::percentile, nanos -> Quantities.plainTime(Math.round(nanos)));
        double lowest = Double.MAX_VALUE;
        double highest = 1;
        int colours = 0;
        for (String operation : variant.latencies().keySet()) {
            List<Curves.PercentilePoint> points =
                    Curves.percentiles(variant.latencies().get(operation));
            if (variant.latencies().get(operation).getTotalCount() > 0) {
                Color colour = ChartStyle.PALETTE.get(colours++ % ChartStyle.PALETTE.size());
                curve(chart, operation, points, colour, ChartStyle.stroke(2));
                spreads(chart, variant, operation, colour);
                lowest = Math.min(lowest, first(points));
                highest = Math.max(highest, points.getLast().nanos());
            }
        }
        decades(chart, lowest, highest);
        return colours == 0 ? Optional.empty() : Optional.of(chart);
    }

    /**
     * Latency by percentile with one curve for each compared variant; empty if the comparison is not about a latency.
     */
    public static Optional<XYChart> comparison(RunRecord run, Contest contest) {
        String name = contest.terms().measure();
        String kind = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        String title = contest.label().isEmpty() ? run.title() : contest.label();
        XYChart chart = ChartStyle.chart(title, "percentile", Titles.ofTime(kind), WIDTH, HEIGHT);
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setYAxisLogarithmicDecadeOnly(true);
        chart.getStyler().setXAxisMin(0.0);
        chart.getStyler().setLegendPosition(Styler.LegendPosition.OutsideE);
        chart.getStyler().setLegendLayout(Styler.LegendLayout.Vertical);
        ChartStyle.tickLabels(chart, CurveFigures::percentile, nanos -> Quantities.plainTime(Math.round(nanos)));
        double lowest = Double.MAX_VALUE;
        double highest = 1;
        int curves = 0;
        for (int at = 0; at < contest.names().size(); at++) {
            Histogram histogram =
                    run.variants().get(contest.variants().get(at)).latencies().get(kind);
            if (histogram != null && histogram.getTotalCount() > 0) {
                List<Curves.PercentilePoint> points = Curves.percentiles(histogram);
                Color colour = ChartStyle.PALETTE.get(at % ChartStyle.PALETTE.size());
                String contender = contest.names().get(at);
                curve(chart, contender, points, colour, stroke(at / ChartStyle.PALETTE.size()))
                        .setLabel(VariantWords.shortened(contender, MAX_NAME_LENGTH));
                lowest = Math.min(lowest, first(points));
                highest = Math.max(highest, points.getLast().nanos());
                curves++;
            }
        }
        decades(chart, lowest, highest);
        return curves < 2 ? Optional.empty() : Optional.of(chart);
    }

    private static BasicStroke stroke(int round) {
        float[] dash = round == 0 ? null : new float[] {round == 1 ? 8 : 3, 4};
        return new BasicStroke(2, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, dash, 0);
    }

    private static void decades(XYChart chart, double lowest, double highest) {
        chart.getStyler().setYAxisMin(FastMath.pow(10, Math.floor(FastMath.log10(lowest))));
        chart.getStyler().setYAxisMax(FastMath.pow(10, Math.ceil(FastMath.log10(highest * 1.001))));
    }

    private static XYSeries curve(
            XYChart chart, String name, List<Curves.PercentilePoint> points, Color colour, BasicStroke stroke) {
        double bottom = first(points);
        double[] x = points.stream().mapToDouble(p -> nines(p.percentile())).toArray();
        double[] y = points.stream()
                .mapToDouble(p -> p.nanos() >= bottom ? p.nanos() : Double.NaN)
                .toArray();
        return ChartStyle.line(chart, name, x, y, colour, stroke);
    }

    /**
     * Lower end of a logarithmic axis: the smallest of many latencies can be decades below the others, and a
     * waiting time can be 0.
     */
    private static double first(List<Curves.PercentilePoint> points) {
        double usual = points.stream()
                .skip(1)
                .mapToDouble(Curves.PercentilePoint::nanos)
                .filter(nanos -> nanos > 0)
                .findFirst()
                .orElse(1);
        double least = points.get(0).nanos();
        return least > usual / 10 ? least : usual;
    }

    /** Draws the mean of each percentile over the trials, with its interval. */
    private static void spreads(XYChart chart, VariantRecord variant, String operation, Color colour) {
        List<Curves.Spread> spreads = Curves.spreads(variant, operation);
        if (spreads.isEmpty()) {
            return;
        }
        double[] x = spreads.stream().mapToDouble(s -> nines(s.percentile())).toArray();
        double[] y = spreads.stream().mapToDouble(s -> s.mean().value()).toArray();
        List<double[]> whiskers = new ArrayList<>();
        for (Curves.Spread spread : spreads) {
            double position = nines(spread.percentile());
            whiskers.add(new double[] {position, Math.max(1, spread.mean().low())});
            whiskers.add(new double[] {position, spread.mean().high()});
            whiskers.add(new double[] {position, Double.NaN});
        }
        double[] whiskerX = whiskers.stream().mapToDouble(p -> p[0]).toArray();
        double[] whiskerY = whiskers.stream().mapToDouble(p -> p[1]).toArray();
        ChartStyle.line(chart, operation + " intervals", whiskerX, whiskerY, colour, ChartStyle.stroke(5))
                .setShowInLegend(false);
        var means = ChartStyle.line(chart, operation + " means", x, y, new Color(0, 0, 0, 0), ChartStyle.stroke(1));
        means.setMarker(SeriesMarkers.CIRCLE).setMarkerColor(colour);
        means.setShowInLegend(false);
    }

    /**
     * Distribution of one measure over the trials, with one curve for each variant; empty if no variant has enough
     * trials.
     */
    public static Optional<XYChart> distribution(RunRecord run, String measure) {
        List<String> labels = VariantNames.labels(run);
        XYChart chart = null;
        for (int i = 0; i < labels.size(); i++) {
            Optional<MeasureSummary> summary = Variants.summary(run.variants().get(i), measure)
                    .filter(s -> s.samples().size() >= PageData.TRIALS_FOR_DISTRIBUTION);
            if (summary.isEmpty()) {
                continue;
            }
            if (chart == null) {
                chart = distributionChart(run, summary.get());
            }
            List<double[]> steps = steps(Curves.cdf(summary.get()));
            double[] x = steps.stream().mapToDouble(p -> p[0]).toArray();
            double[] y = steps.stream().mapToDouble(p -> 100 * p[1]).toArray();
            Color colour = ChartStyle.PALETTE.get(i % ChartStyle.PALETTE.size());
            ChartStyle.line(chart, labels.get(i), x, y, colour, ChartStyle.stroke(2));
        }
        return Optional.ofNullable(chart);
    }

    private static XYChart distributionChart(RunRecord run, MeasureSummary summary) {
        XYChart chart =
                ChartStyle.chart(run.title(), summary.measure().title(), "share of the trials in %", WIDTH, HEIGHT);
        chart.getStyler().setYAxisMin(0.0).setYAxisMax(100.0);
        chart.getStyler().setLegendVisible(run.variants().size() > 1);
        chart.getStyler().setYAxisDecimalPattern("0");
        chart.getStyler()
                .setXAxisTickLabelsFormattingFunction(
                        value -> Quantities.format(value, summary.measure().unit()));
        return chart;
    }

    private static List<double[]> steps(List<Curves.CdfPoint> curve) {
        List<double[]> steps = new ArrayList<>();
        double share = 0;
        for (Curves.CdfPoint point : curve) {
            steps.add(new double[] {point.value(), share});
            steps.add(new double[] {point.value(), point.share()});
            share = point.share();
        }
        return steps;
    }

    /** Axis position of a percentile: 0 for 0 %, 1 for 90 %, 2 for 99 % and so on. */
    private static double nines(double percentile) {
        return -FastMath.log10(1 - percentile / 100);
    }

    private static String percentile(double nines) {
        // With little data the axis can start below 0, where there is no percentile.
        if (nines < -0.5 || Math.abs(nines - Math.rint(nines)) > 1e-9) {
            return " ";
        }
        return switch ((int) Math.rint(nines)) {
            case 0 -> "0 %";
            case 1 -> "90 %";
            case 2 -> "99 %";
            default -> "99." + "9".repeat((int) Math.rint(nines) - 2) + " %";
        };
    }
}
