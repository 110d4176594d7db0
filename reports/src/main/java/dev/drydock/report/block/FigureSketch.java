package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Block.Figure;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Quantities;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Turns a figure into what a terminal can show: for each curve its range, and a line of bars on a common scale. */
final class FigureSketch {
    private static final int MAX_WIDTH = 24;

    private FigureSketch() {}

    /** Returns a table and a note; nothing if the figure has no curves. */
    static List<Block> of(Figure figure, TextStyle style) {
        if (figure.curves().isEmpty()) {
            return List.of();
        }
        DoubleSummaryStatistics x = range(figure.curves(), Figure.Point::x);
        DoubleSummaryStatistics y = range(figure.curves(), Figure.Point::y);
        int width = Math.min(
                MAX_WIDTH,
                figure.curves().stream()
                        .mapToInt(curve -> curve.points().size())
                        .max()
                        .orElseThrow());
        List<List<Cell>> rows = figure.curves().stream()
                .map(curve -> List.of(
                        Cell.of(curve.name()),
                        Cell.of(text(range(List.of(curve), Figure.Point::y), figure.y())),
                        Cell.of(sketch(curve, x, y, width, style.blocks()))))
                .toList();
        return List.of(
                new Block.Table(
                        List.of(
                                Column.text(figure.y().title()),
                                Column.number("lowest – highest"),
                                Column.text("").ifItFits()),
                        rows),
                new Block.Note(figure.x().title() + ": " + text(x, figure.x()) + "."));
    }

    private static DoubleSummaryStatistics range(List<Figure.Curve> curves, ToDoubleFunction<Figure.Point> value) {
        DoubleSummaryStatistics range = new DoubleSummaryStatistics();
        curves.forEach(curve -> curve.points().forEach(point -> range.accept(value.applyAsDouble(point))));
        return range;
    }

    private static String text(DoubleSummaryStatistics range, Figure.Axis axis) {
        return Quantities.range(range.getMin(), range.getMax(), axis.unit());
    }

    /** Draws the mean of the points in each step of the axis; a blank where there is none. */
    private static String sketch(
            Figure.Curve curve, DoubleSummaryStatistics x, DoubleSummaryStatistics y, int width, String blocks) {
        double[] sums = new double[width];
        int[] counts = new int[width];
        for (Figure.Point point : curve.points()) {
            int at = step(point.x(), x.getMin(), x.getMax(), width);
            sums[at] += point.y();
            counts[at]++;
        }
        StringBuilder bars = new StringBuilder();
        for (int at = 0; at < width; at++) {
            bars.append(
                    counts[at] == 0
                            ? ' '
                            : blocks.charAt(
                                    step(sums[at] / counts[at], Math.min(0, y.getMin()), y.getMax(), blocks.length())));
        }
        return bars.toString().stripTrailing();
    }

    private static int step(double value, double low, double high, int steps) {
        return high > low ? Math.clamp(Math.round((value - low) / (high - low) * (steps - 1)), 0, steps - 1) : 0;
    }
}
