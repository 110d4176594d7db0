package dev.drydock.report.figure;

import dev.drydock.record.FigureOptions.Axis;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Values over two keys, as cells of equal size that get darker as the value rises. Cells with marks are hatched.
 *
 * @param colour the axis of the values
 * @param cells row by row, from the bottom
 */
public record HeatMap(Side x, Side y, Scale colour, Measure.Unit unit, List<Value> cells) implements Chart {

    private static final double HATCHING = 8;

    /** The values of a key, ascending, in their stored unit. */
    public record Side(Axis axis, Quantities.Scale unit, List<Double> values) {
        /** Returns its label with the unit. */
        public String title() {
            return Scale.titled(axis, unit, false);
        }

        private String label(int index) {
            return Ticks.label(values.get(index) / unit.divisor());
        }

        private double widestLabel() {
            return IntStream.range(0, values.size())
                    .mapToObj(i -> Lettering.width(label(i), Picture.NORMAL))
                    .reduce(0.0, Math::max);
        }
    }

    /** Where the cells are. */
    private record Grid(double left, double bottom, double width, double height, int columns) {
        double left(int cell) {
            return left + (cell % columns) * width;
        }

        double top(int cell) {
            int row = cell / columns;
            return bottom - (row + 1) * height;
        }
    }

    @Override
    public void draw(Picture picture) {
        double length = Math.rint(Math.clamp(0.55 * picture.width(), 160, 320));
        double top = picture.extend(8 + length) + 8;
        double left = Picture.MARGIN + Axes.titleWidth(y.title(), length) + y.widestLabel() + 6;
        double right = new Shades(colour).right(picture, left, length);
        int columns = x.values.size();
        Grid grid = new Grid(left, top + length, (right - left) / columns, length / y.values.size(), columns);
        cells(picture, grid);
        labels(picture, grid);
        for (int i = 0; i < columns; i += (int) Math.ceil((x.widestLabel() + 8) / grid.width)) {
            picture.text(grid.left(i) + grid.width / 2, grid.bottom + 16, x.label(i), Picture.NORMAL, 0.5);
        }
        for (int i = 0; i < y.values.size(); i += (int) Math.ceil(Lettering.LINE / grid.height)) {
            picture.text(left - 5, grid.top(i * columns) + grid.height / 2 + 4.5, y.label(i), Picture.NORMAL, 1);
        }
        picture.stroke(Paths.box(left, top, right - left, length), Picture.INK, 1);
        Axes.upright(picture, y.title(), Picture.MARGIN, top, grid.bottom);
        new Shades(colour).bar(picture, right, top, length);
        Axes.below(picture, x.title(), left, right);
        Legend notes = new Legend(Picture.SMALL);
        Mark.explain(picture, notes, cells);
        notes.draw(picture, cells.stream().allMatch(cell -> cell.marks().isEmpty()) ? "" : "Hatched:", left);
    }

    private void cells(Picture picture, Grid grid) {
        SortedMap<Integer, StringBuilder> byShade = new TreeMap<>();
        StringBuilder onLight = new StringBuilder();
        StringBuilder onDark = new StringBuilder();
        StringBuilder crosses = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            Value cell = cells.get(i);
            double left = grid.left(i);
            double top = grid.top(i);
            if (cell.mean().isEmpty()) {
                crosses.append(Paths.cross(left + grid.width / 2, top + grid.height / 2));
                continue;
            }
            byShade.computeIfAbsent(shade(cell), some -> new StringBuilder())
                    .append(Paths.box(left, top, grid.width, grid.height));
            if (!cell.isSound()) {
                (isDark(cell) ? onDark : onLight).append(Paths.hatching(left, top, grid.width, grid.height, HATCHING));
            }
        }
        byShade.forEach((shade, boxes) -> Shades.fill(picture, boxes, shade));
        picture.stroke(onLight, "#000000", 0.6);
        picture.stroke(onDark, Picture.PAPER, 0.6);
        picture.stroke(crosses, Picture.INK, 1.5);
    }

    /** Writes the values into the cells: with their units if all fit, or else in that of the colours, or only their signs. */
    private void labels(Picture picture, Grid grid) {
        List<String> shown = Stream.of(
                        texts(value -> Quantities.format(value, unit)),
                        texts(value -> Quantities.count(value / colour.divisor())),
                        texts(value -> ""))
                .filter(texts -> fit(texts, grid))
                .findFirst()
                .orElse(List.of());
        for (int i = 0; i < shown.size(); i++) {
            Value cell = cells.get(i);
            if (shown.get(i).isEmpty()) {
                continue;
            }
            double middle = grid.left(i) + grid.width / 2;
            double level = grid.top(i) + grid.height / 2;
            if (!cell.isSound()) {
                double backing = Math.min(grid.width - 1, Lettering.width(shown.get(i), Picture.SMALL) + 6);
                Shades.fill(picture, Paths.box(middle - backing / 2, level - 8, backing, 16), shade(cell));
            }
            String ink = isDark(cell) ? "#fefefe" : "#000000";
            picture.text(new Picture.Text(middle, level + 4, shown.get(i), Picture.SMALL, 0.5, ink, false, false));
        }
    }

    private List<String> texts(DoubleFunction<String> format) {
        return cells.stream()
                .map(cell -> cell.mean()
                        .map(mean -> (format.apply(mean.value()) + " " + Mark.signs(cell.marks())).strip())
                        .orElse(""))
                .toList();
    }

    private static boolean fit(List<String> texts, Grid grid) {
        return grid.height >= 20
                && texts.stream().allMatch(text -> Lettering.width(text, Picture.SMALL) + 3 <= grid.width);
    }

    private int shade(Value cell) {
        return new Shades(colour).of(cell.mean().orElseThrow().value());
    }

    private boolean isDark(Value cell) {
        return shade(cell) >= 0.6 * Shades.COUNT;
    }

    @Override
    public String beyondAxes() {
        return cells.stream().flatMap(cell -> cell.mean().stream()).allMatch(mean -> colour.has(mean.value()))
                ? ""
                : "Some values lie beyond the range of the colours.";
    }
}
