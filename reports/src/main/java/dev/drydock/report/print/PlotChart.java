package dev.drydock.report.print;

import dev.drydock.record.Estimate;
import dev.drydock.report.figure.Lettering;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Mark;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.wording.VariantWords;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.AxesChartStyler.TextAlignment;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.Marker;

/** One plot of a line chart as a chart of XChart. Levels and boundaries are left out: only the curves of a search have them, which get no PNG. */
final class PlotChart {
    /** Sizes of text: 7.2 and 7.8 points. */
    static final int TEXT = 12;

    static final int TITLE = 13;

    /** Transparent room around a chart, because XChart leaves out a label that would reach beyond it. */
    static final double BORDER = 15;

    /** Room beyond the ends of an axis, so that no marker is cut. */
    private static final double PADDING = 7;

    private static final double ROW = 16;
    private static final double MOST_ROWS = 30;
    private static final double TALLEST = 320;

    /** On a line of more points, markers that would hide each other are left out. */
    private static final int MANY_POINTS = 36;

    /** Characters for which Java draws nothing in any font. */
    private static final String INVISIBLE = "\u206a\u206b\u206c\u206d\u206e\u206f";

    /** XChart thins ticks while a horizontal label, or one of the lowest three, has over 20 characters, invisible ones included. */
    private static final int LONGEST_CHECKED = 17;

    private static final double[] GAP = {0, Double.NaN};

    final XYChart chart;

    private final Pen pen;
    private final Plot plot;
    private final List<Estimate> spans;
    private final double width;
    private final double height;
    private final Ruler x;
    private final Ruler y;

    /** Row names to draw without XChart, which rejects long labels; empty if there are too many rows to label each. */
    private final List<String> names;

    /** Pixels from one tick to the next. */
    private double xStep;

    private double yStep;

    /** Creates a chart with its titles and axes, but without lines; lengths are in units. */
    PlotChart(Pen pen, LineChart whole, int index, double width) {
        this.pen = pen;
        this.plot = whole.plots().get(index);
        this.spans = whole.spans();
        this.width = width;
        double upright = pen.width(plot.y().title(), TITLE);
        double usual = whole.plots().size() == 1 ? Math.clamp(0.58 * width, 160, TALLEST) : 130;
        height = plot.y().rows().isEmpty()
                ? Math.clamp(upright - 10, usual, TALLEST)
                : ROW * plot.rowHeight() * Math.clamp(plot.y().rows().size() + 0.2, 1.2, MOST_ROWS + 0.2);
        x = new Ruler(whole.x(), 0.8 * width, true);
        y = new Ruler(plot.y(), height, false);
        names = plot.y().rows().stream()
                .filter(any -> plot.y().rows().size() <= MOST_ROWS)
                .map(name -> plain(Lettering.fitted(name, TEXT, 0.55 * width)))
                .toList();
        String below = index == whole.plots().size() - 1 ? whole.x().title() : "";
        chart = pen.chart(
                width + 2 * BORDER,
                2 * BORDER
                        + height
                        + 17
                        + (below.isEmpty() ? 0 : 18)
                        + (plot.label().isEmpty() ? 0 : 16));
        chart.setTitle(plain(Lettering.fitted(plot.label(), TITLE, 0.7 * width)));
        chart.setXAxisTitle(plain(below));
        chart.setYAxisTitle(plain(plot.y().title()));
        double shrink = Math.max(1, Math.max(upright / (height + 10), pen.width(below, TITLE) / (0.85 * width)));
        XYStyler style = chart.getStyler();
        style.setChartPadding(pen.pixels(BORDER))
                .setChartTitleVisible(!plot.label().isEmpty())
                .setChartTitleFont(pen.font(Font.BOLD, TEXT))
                .setChartTitlePadding(pen.pixels(2));
        style.setAxisTitleFont(pen.font(Font.PLAIN, TITLE / shrink))
                .setAxisTitlePadding(pen.pixels(6))
                .setAxisTickLabelsFont(pen.font(Font.PLAIN, TEXT))
                .setAxisTickLabelsColor(Pen.INK)
                .setAxisTickMarksColor(Pen.INK)
                .setAxisTickMarksStroke(pen.stroke(1, new float[0]))
                .setAxisTickMarkLength(pen.pixels(4))
                .setAxisTickPadding(pen.pixels(3))
                .setYAxisLabelAlignment(TextAlignment.Right)
                .setXAxisLabelAlignmentVertical(TextAlignment.Right)
                .setPlotTicksMarksVisible(false)
                .setPlotGridHorizontalLinesVisible(plot.rowHeight() <= 1)
                .setPlotGridVerticalLinesVisible(plot.rowHeight() > 1)
                .setPlotGridLinesColor(Color.decode(Picture.GRID))
                .setPlotGridLinesStroke(pen.stroke(1, new float[0]));
        fit(pen.pixels(0.2 * width));
        // Without an uneven point, XChart would put its ticks on the data.
        pen.series(
                chart,
                List.of(new double[] {0.9 * x.low() + 0.1 * x.high(), 0.9 * y.low() + 0.1 * y.high()}),
                Pen.NONE,
                0);
    }

    /** Returns a text that XChart can show, and does not take for TeX. */
    static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", " ") + (text.endsWith("$") ? " " : "");
    }

    /** Returns the pixels that row names need beside the axis. */
    int namesWidth() {
        return pen.pixels(
                names.stream().mapToDouble(name -> pen.width(name, TEXT)).reduce(0, Math::max));
    }

    /** Sets the ranges and ticks, given the width of the vertical axis in pixels. */
    void fit(int left) {
        double xPadding = pen.pixels(PADDING);
        double yPadding = plot.y().rows().isEmpty() ? xPadding : 0;
        xStep = (pen.pixels(width) - left - 2 * xPadding) / (x.high() - x.low());
        yStep = (pen.pixels(height) - 2 * yPadding) / (y.high() - y.low());
        XYStyler style = chart.getStyler();
        style.setXAxisMin(x.low() - xPadding / xStep)
                .setXAxisMax(x.high() + xPadding / xStep)
                .setYAxisMin(y.low() - yPadding / yStep)
                .setYAxisMax(y.high() + yPadding / yStep)
                .setXAxisTickMarkSpacingHint((int) (0.9 * xStep))
                .setYAxisTickMarkSpacingHint((int) (0.9 * yStep))
                .setXAxisTickLabelsFormattingFunction(labels(x, style.getXAxisMin(), style.getXAxisMax()))
                .setYAxisTickLabelsFormattingFunction(labels(y, style.getYAxisMin(), style.getYAxisMax()));
    }

    /** XChart thins ticks until all labels differ, also those beyond the ends, so equal ones get invisible characters. */
    private Function<Double, String> labels(Ruler ruler, double low, double high) {
        Map<Double, String> labels = new HashMap<>();
        return tick -> {
            if (!labels.containsKey(tick)) {
                boolean blank = tick < low || tick > high || (ruler.equals(y) && !names.isEmpty());
                String text = blank ? "" : ruler.label(tick);
                String label = text.isEmpty() ? " " : VariantWords.shortened(plain(text), LONGEST_CHECKED);
                for (int n = labels.containsValue(label) ? labels.size() : 0; n > 0; n /= INVISIBLE.length()) {
                    label += INVISIBLE.charAt(n % INVISIBLE.length());
                }
                labels.put(tick, label);
            }
            return labels.get(tick);
        };
    }

    /** Adds the row names and faults, then all intervals and curves, then all markers. */
    void addLines() {
        for (int row = 0; row < names.size(); row++) {
            mark(new double[] {x.low(), y.of(row)}, pen.label(names.get(row), TEXT, 2 * PADDING + 1));
        }
        for (Estimate span : spans) {
            box(span, y.low() - 1, y.high() + 1, Pen.faint(Look.VERMILION));
        }
        for (Line line : plot.lines()) {
            switch (line.style()) {
                case BARS -> bars(line);
                case PERCENTILES -> percentiles(line);
                case CURVE -> curve(line);
                case POINTS -> whiskers(line, line.points());
                case MEANS -> {
                    bands(line);
                    curve(line);
                }
            }
        }
        List<Line> marked =
                plot.lines().stream().filter(line -> line.style().hasMarkers()).toList();
        for (int i = 0; i < marked.size(); i++) {
            markers(marked, i);
        }
    }

    private void bars(Line line) {
        double half = line.look().width() / ROW / 2;
        for (Line.Point point : line.points()) {
            double row = place(point)[1];
            box(point.x().orElseThrow(), row - half, row + half, colour(line));
        }
    }

    private void percentiles(Line line) {
        double half = pen.pixels(Line.BAR) / yStep / 2;
        Color solid = colour(line);
        Color light = new Color(solid.getRed(), solid.getGreen(), solid.getBlue(), (int) (255 * Line.BAR_OPACITY));
        for (Line.Point point : line.points()) {
            double median = point.x().orElseThrow().value();
            double row = place(point)[1];
            box(new Estimate(median, 0, median, 1, 0), row - half, row + half, light);
        }
        whiskers(line, line.points());
    }

    /** Even the shortest span is wide enough to be seen. */
    private void box(Estimate span, double bottom, double top, Color colour) {
        if (x.of(span.high()) >= x.low() && x.of(span.low()) <= x.high()) {
            double left = Math.max(x.low(), x.of(span.low()));
            double right = Math.max(left + pen.scale() / xStep, Math.min(x.high(), x.of(span.high())));
            area(
                    List.of(
                            new double[] {left, bottom}, new double[] {left, top},
                            new double[] {right, top}, new double[] {right, bottom}),
                    colour);
        }
    }

    private void area(List<double[]> outline, Color colour) {
        XYSeries area = pen.series(chart, outline, colour, 0);
        area.setXYSeriesRenderStyle(XYSeriesRenderStyle.PolygonArea);
        area.setLineStyle(SeriesLines.NONE);
    }

    /** Adds a band along each stretch of sound means, and whiskers for all other points. */
    private void bands(Line line) {
        List<Line.Point> points = line.points();
        for (int from = 0, until; from < points.size(); from = until) {
            until = line.hasExactPlaces() ? line.endOfStretch(from) : from + 1;
            List<double[]> outline = new ArrayList<>();
            if (until == from + 1) {
                whiskers(line, points.subList(from, until));
                continue;
            }
            for (Line.Point point : points.subList(from, until)) {
                Estimate mean = point.y().mean().orElseThrow();
                outline.addFirst(new double[] {place(point)[0], y.of(mean.high())});
                outline.addLast(new double[] {place(point)[0], y.of(mean.low())});
            }
            area(outline, Pen.faint(line.look().colour()));
        }
    }

    private void curve(Line line) {
        List<double[]> places = new ArrayList<>();
        List<Line.Point> points = line.points();
        for (int i = 0; i < points.size(); i++) {
            double[] place = place(points.get(i));
            boolean alone = (i == 0 || !points.get(i - 1).isDrawn())
                    && (i == points.size() - 1 || !points.get(i + 1).isDrawn());
            if (alone) {
                places.add(new double[] {place[0] - pen.pixels(1.5) / xStep, place[1]});
                places.add(new double[] {place[0] + pen.pixels(1.5) / xStep, place[1]});
            } else {
                places.add(place);
            }
        }
        float[] dashes = pen.dashes(line.look());
        List<double[]> drawn = dashes.length == 0 ? places : dashed(places, dashes);
        if (!drawn.isEmpty()) {
            XYSeries series = pen.series(chart, drawn, colour(line), line.look().width());
            if (dashes.length == 0) {
                // XChart draws each segment alone, so round ends make the corners.
                series.setLineStyle(new BasicStroke(
                        series.getLineStyle().getLineWidth(), BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
            }
        }
    }

    /** XChart starts a pattern of dashes anew at each point, which makes a dense curve solid. So dashes are cut here. */
    private List<double[]> dashed(List<double[]> places, float[] dashes) {
        List<double[]> cut = new ArrayList<>();
        int dash = 0;
        double rest = dashes[0];
        for (int i = 1; i < places.size(); i++) {
            double[] from = places.get(i - 1);
            double dx = places.get(i)[0] - from[0];
            double dy = places.get(i)[1] - from[1];
            double length = Math.sqrt(dx * xStep * dx * xStep + dy * yStep * dy * yStep);
            for (double done = 0; length - done > 1e-6; ) {
                double part = Math.min(rest, length - done);
                double[] start = {from[0] + dx * done / length, from[1] + dy * done / length};
                done += part;
                rest -= part;
                if (dash % 2 == 0 && isNear(start[0], x) && isNear(start[1], y)) {
                    cut.add(start);
                    cut.add(new double[] {from[0] + dx * done / length, from[1] + dy * done / length});
                    cut.add(GAP);
                }
                if (rest <= 0) {
                    dash = (dash + 1) % dashes.length;
                    rest = dashes[dash];
                }
            }
        }
        return cut;
    }

    private static boolean isNear(double place, Ruler ruler) {
        return place > ruler.low() - 1 && place < ruler.high() + 1;
    }

    /** XChart's own error bars are symmetric, which an interval on a logarithmic axis is not. */
    private void whiskers(Line line, List<Line.Point> points) {
        List<double[]> strokes = new ArrayList<>();
        double xCap = pen.pixels(3) / xStep;
        double yCap = pen.pixels(3) / yStep;
        for (Line.Point point : points.stream().filter(this::isShown).toList()) {
            double[] at = place(point);
            Estimate upright = point.y().mean().orElseThrow();
            for (double end : List.of(y.of(upright.low()), y.of(upright.high()))) {
                if (Math.abs(end - at[1]) > yCap / 3) {
                    strokes.addAll(List.of(at, new double[] {at[0], end}, GAP));
                    strokes.addAll(List.of(new double[] {at[0] - xCap, end}, new double[] {at[0] + xCap, end}, GAP));
                }
            }
            Estimate sideways = point.x().orElseThrow();
            for (double end : List.of(x.of(sideways.low()), x.of(sideways.high()))) {
                if (Math.abs(end - at[0]) > xCap / 3) {
                    strokes.addAll(List.of(at, new double[] {end, at[1]}, GAP));
                    strokes.addAll(List.of(new double[] {end, at[1] - yCap}, new double[] {end, at[1] + yCap}, GAP));
                }
            }
        }
        if (!strokes.isEmpty()) {
            pen.series(chart, strokes, colour(line), 1);
        }
    }

    private void markers(List<Line> lines, int index) {
        Line line = lines.get(index);
        List<Line> later = lines.subList(index + 1, lines.size());
        Line.Point last = null;
        for (Line.Point point : line.points()) {
            if (isShown(point)) {
                if (last != null && line.points().size() >= MANY_POINTS && isCrowded(last, point)) {
                    continue;
                }
                last = point;
                String signs = Mark.signs(point.y().marks());
                boolean atEnd = (x.high() - place(point)[0]) * xStep < pen.pixels(8 * signs.length());
                double shift = atEnd ? -6 - 8 * signs.length() : 6;
                mark(place(point), pen.marker(line.marker(point, later, this::inUnits), colour(line), signs, shift));
            } else if (!point.isDrawn()
                    && point.x().filter(at -> x.has(at.value())).isPresent()) {
                // Stacked above the axis, so that the crosses of several lines do not hide each other.
                double[] place = {x.of(point.x().orElseThrow().value()), y.low() + pen.pixels(10 * index) / yStep};
                mark(place, pen.marker(Pen.CROSS, colour(line), "", 0));
            }
        }
    }

    private double[] inUnits(Line.Point point) {
        double[] place = place(point);
        double unit = pen.pixels(100) / 100.0;
        return new double[] {place[0] * xStep / unit, place[1] * yStep / unit};
    }

    private boolean isCrowded(Line.Point last, Line.Point next) {
        return Math.abs(place(next)[0] - place(last)[0]) * xStep < pen.pixels(15)
                && last.y().marks().equals(next.y().marks());
    }

    private void mark(double[] place, Marker marker) {
        pen.series(chart, List.of(place), Pen.INK, 0).setMarker(marker);
    }

    private boolean isShown(Line.Point point) {
        return point.isDrawn()
                && x.has(point.x().orElseThrow().value())
                && y.has(point.y().mean().orElseThrow().value());
    }

    private double[] place(Line.Point point) {
        return point.isDrawn()
                ? new double[] {
                    x.of(point.x().orElseThrow().value()),
                    y.of(point.y().mean().orElseThrow().value())
                }
                : GAP;
    }

    private static Color colour(Line line) {
        return Color.decode(line.look().colour());
    }
}
