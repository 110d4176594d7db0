package dev.drydock.report.print;

import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Picture;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.geom.AffineTransform;
import java.util.List;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * The look of a figure in XChart's terms. XChart rounds to whole numbers, so it works in pixels.
 *
 * @param scale pixels for each {@link Picture#UNIT}
 */
record Pen(double scale) {
    static final Color INK = Color.decode(Picture.INK);
    static final Color NONE = new Color(0, true);
    static final String CROSS = "m-4-3l1-1l3 3l3-3l1 1l-3 3l3 3l-1 1l-3-3l-3 3l-1-1l3-3z";

    int pixels(double units) {
        return (int) Math.round(scale * units);
    }

    Font font(int style, double size) {
        return new Font(Font.SANS_SERIF, style, pixels(size));
    }

    /** Returns the width of a text in units. */
    double width(String text, double size) {
        return font(Font.PLAIN, size)
                        .getStringBounds(text, new FontRenderContext(null, true, false))
                        .getWidth()
                / scale;
    }

    /** Returns a transparent chart without margins, grid and legend. */
    XYChart chart(double width, double height) {
        XYChart chart = new XYChart(pixels(width), pixels(height));
        XYStyler style = chart.getStyler();
        style.setChartBackgroundColor(NONE)
                .setPlotBackgroundColor(NONE)
                .setChartFontColor(INK)
                .setChartPadding(0)
                .setChartTitleVisible(false)
                .setLegendVisible(false)
                .setPlotBorderVisible(false)
                .setPlotContentSize(1);
        style.setPlotGridLinesVisible(false).setPlotMargin(0);
        return chart;
    }

    /** Adds a line through pairs of x and y, which has a gap where y is not a number. */
    XYSeries series(XYChart chart, List<double[]> points, Color colour, double width) {
        XYSeries series = chart.addSeries(
                "#" + chart.getSeriesCollection().size(),
                points.stream().mapToDouble(point -> point[0]).toArray(),
                points.stream().mapToDouble(point -> point[1]).toArray());
        series.setMarker(SeriesMarkers.NONE);
        series.setLineColor(colour);
        series.setFillColor(colour);
        series.setLineStyle(stroke(width, new float[0]));
        return series;
    }

    BasicStroke stroke(double width, float[] dashes) {
        return new BasicStroke(
                (float) (scale * width),
                BasicStroke.CAP_BUTT,
                BasicStroke.JOIN_ROUND,
                1,
                dashes.length == 0 ? null : dashes,
                0);
    }

    /** Returns the lengths of dashes and gaps in pixels. */
    float[] dashes(Look look) {
        String[] lengths =
                look.dashes().isEmpty() ? new String[0] : look.dashes().split(" ", -1);
        float[] dashes = new float[lengths.length];
        for (int i = 0; i < dashes.length; i++) {
            dashes[i] = (float) (scale * Double.parseDouble(lengths[i]));
        }
        return dashes;
    }

    /**
     * Returns a marker.
     *
     * @param outline as in {@link Look#marker}; may be empty
     * @param signs written beside it, which makes it hollow; may be empty
     * @param shift of the signs to the right, in units
     */
    Marker marker(String outline, Color colour, String signs, double shift) {
        Shape shape =
                AffineTransform.getScaleInstance(scale, scale).createTransformedShape(Outlines.path("M0 0" + outline));
        return new Marker() {
            @Override
            public void paint(Graphics2D chart, double x, double y, int size) {
                Graphics2D graphics = (Graphics2D) chart.create();
                // XChart clips at the plot, which would cut the signs of a marker at its edge.
                graphics.setClip(null);
                graphics.translate(x, y);
                graphics.setColor(signs.isEmpty() ? colour : Color.WHITE);
                graphics.fill(shape);
                if (!signs.isEmpty()) {
                    graphics.setColor(colour);
                    graphics.setStroke(Pen.this.stroke(1.4, new float[0]));
                    graphics.draw(shape);
                    graphics.setFont(font(Font.BOLD, 11));
                    graphics.drawString(signs, pixels(shift), pixels(outline.isEmpty() ? 4 : -2));
                }
                graphics.dispose();
            }
        };
    }

    static Color faint(String colour) {
        return new Color(0x1f000000 | (Color.decode(colour).getRGB() & 0xffffff), true);
    }

    /** Returns a marker that is only a text, which ends this far to the left of its point. */
    Marker label(String text, double textSize, double gap) {
        return new Marker() {
            @Override
            public void paint(Graphics2D chart, double x, double y, int size) {
                Graphics2D graphics = (Graphics2D) chart.create();
                graphics.setClip(null);
                graphics.setColor(INK);
                graphics.setFont(font(Font.PLAIN, textSize));
                graphics.drawString(
                        text, (int) x - pixels(gap + width(text, textSize)), (int) y + pixels(textSize / 3));
                graphics.dispose();
            }
        };
    }
}
