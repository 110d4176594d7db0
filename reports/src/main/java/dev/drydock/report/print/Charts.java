package dev.drydock.report.print;

import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Value;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.List;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;

/** Draws a line chart with XChart: its plots below each other with aligned axes, and legends between them. */
final class Charts {
    private static final double MARGIN = 3;

    private static final double BETWEEN = 5;

    private final Pen pen;
    private final double width;
    private final List<Placed> placed = new ArrayList<>();
    private int bottom;

    /** A chart with its upper left pixel. */
    record Placed(XYChart chart, int left, int top) {}

    /** Lays a chart out, at a width in units. */
    Charts(LineChart whole, Pen pen, double width) {
        this.pen = pen;
        this.width = width;
        bottom = pen.pixels(MARGIN);
        List<PlotChart> plots = new ArrayList<>();
        for (int i = 0; i < whole.plots().size(); i++) {
            plots.add(new PlotChart(pen, whole, i, width - MARGIN - PlotChart.BORDER));
        }
        int left = plots.stream()
                .mapToInt(plot -> axisWidth(plot.chart) + plot.namesWidth())
                .max()
                .orElse(0);
        List<String> explained = new ArrayList<>(List.of(""));
        for (int i = 0; i < plots.size(); i++) {
            LegendRows legend = new LegendRows(pen, width - 2 * MARGIN);
            whole.plots().get(i).legend(explained).forEach(legend::add);
            bottom = legend.place(placed, width / 2, bottom);
            PlotChart plot = plots.get(i);
            plot.chart.getStyler().setYAxisLeftWidthHint(left);
            plot.fit(left - pen.pixels(PlotChart.BORDER));
            plot.addLines();
            bottom += pen.pixels(BETWEEN);
            int border = pen.pixels(PlotChart.BORDER);
            placed.add(new Placed(plot.chart, pen.pixels(MARGIN) - border, bottom - border));
            bottom += plot.chart.getHeight() - 2 * border + pen.pixels(MARGIN);
        }
        bottom = notes(whole).place(placed, width / 2, bottom) + pen.pixels(MARGIN);
    }

    /** XChart knows the width of an axis only once it has painted it. */
    private static int axisWidth(XYChart chart) {
        Graphics2D nowhere = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
        chart.paint(nowhere, chart.getWidth(), chart.getHeight());
        nowhere.dispose();
        return (int) Math.ceil(chart.getYAxisLeftWidth());
    }

    private LegendRows notes(LineChart whole) {
        LegendRows notes = new LegendRows(pen, width - 2 * MARGIN);
        if (!whole.spans().isEmpty()) {
            XYSeries fault = notes.entry("fault", LegendRows.NARROW);
            fault.setLineColor(Pen.faint(Look.VERMILION));
            fault.setLineStyle(pen.stroke(12, new float[0]));
        }
        List<Value> values = whole.plots().stream()
                .flatMap(plot -> plot.lines().stream())
                .filter(line -> line.style().hasMarkers())
                .flatMap(line -> line.points().stream())
                .map(Line.Point::y)
                .toList();
        values.stream()
                .flatMap(value -> value.marks().stream())
                .distinct()
                .forEach(mark -> notes.entry(mark.meaning(), LegendRows.NARROW)
                        .setMarker(pen.marker("", Pen.INK, mark.sign(), -4)));
        if (values.stream().anyMatch(value -> value.mean().isEmpty())) {
            notes.entry("no value", LegendRows.NARROW).setMarker(pen.marker(Pen.CROSS, Pen.INK, "", 0));
        }
        return notes;
    }

    BufferedImage image() {
        BufferedImage image = new BufferedImage(pen.pixels(width), bottom, BufferedImage.TYPE_INT_RGB);
        Graphics2D paper = image.createGraphics();
        paper.setBackground(Color.WHITE);
        paper.clearRect(0, 0, image.getWidth(), image.getHeight());
        paper.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        for (Placed each : placed) {
            Graphics2D graphics = (Graphics2D) paper.create();
            graphics.translate(each.left, each.top);
            each.chart.paint(graphics, each.chart.getWidth(), each.chart.getHeight());
            graphics.dispose();
        }
        paper.dispose();
        return image;
    }
}
