package dev.drydock.report.svg;

import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Values over two keys, as cells of equal size that get darker as the value rises. Cells with marks are hatched.
 *
 * @param colour the axis of the values
 * @param cells row by row, from the bottom
 */
public record HeatMap(Side x, Side y, Scale colour, Measure.Unit unit, List<Value> cells) {
    private static final double LEFT = 76;
    private static final double RIGHT = Svg.WIDTH - 104;
    private static final double TOP = 16;
    private static final double BOTTOM = 336;
    private static final int SHADES = 32;

    /** From light to dark, so that the order is kept in black and white. */
    private static final int[][] RAMP = {{252, 246, 200}, {160, 214, 170}, {62, 166, 186}, {34, 96, 164}, {22, 34, 88}};

    /** The values of a key, ascending, in their stored unit. */
    public record Side(String name, Quantities.Scale unit, List<Double> values) {
        private String label(int index) {
            return Scale.label(values.get(index) / unit.divisor());
        }
    }

    /** Returns the document. */
    public String svg(String title, String caption) {
        Svg svg = new Svg(BOTTOM + 48);
        SortedMap<Integer, StringBuilder> byShade = new TreeMap<>();
        StringBuilder hatched = new StringBuilder();
        StringBuilder crosses = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            Value cell = cells.get(i);
            String box = Svg.box(left(i), top(i), width(), height());
            if (cell.mean().isEmpty()) {
                crosses.append(Svg.cross(left(i) + width() / 2, top(i) + height() / 2));
            } else {
                byShade.computeIfAbsent(shade(cell), some -> new StringBuilder())
                        .append(box);
                hatched.append(cell.isSound() ? "" : box);
            }
        }
        byShade.forEach((shade, boxes) -> fill(svg, boxes, shade));
        if (hatched.length() > 0) {
            svg.markup("<pattern id='hatching' width='7' height='7' patternUnits='userSpaceOnUse'"
                    + " patternTransform='rotate(45)'><path d='M1 0v7' stroke='#fff' stroke-opacity='0.6'/>"
                    + "<path d='M2 0v7' stroke='#000' stroke-opacity='0.5'/></pattern>");
        }
        svg.path(hatched, "fill='url(#hatching)'");
        svg.stroke(crosses, Svg.INK, 1.5);
        labels(svg);
        sides(svg);
        bar(svg);
        Mark.explain(svg, cells, "Hatched cells:");
        return svg.finish(title, caption);
    }

    /** Writes the values into the cells if all fit, or else only their signs, if those do. */
    private void labels(Svg svg) {
        List<String> signs =
                cells.stream().map(cell -> Mark.signs(cell.marks())).toList();
        List<String> whole = IntStream.range(0, cells.size())
                .mapToObj(i -> cells.get(i)
                        .mean()
                        .map(mean -> (Quantities.format(mean.value(), unit) + " " + signs.get(i)).strip())
                        .orElse(""))
                .toList();
        List<String> shown = fit(whole) ? whole : fit(signs) ? signs : List.of();
        for (int i = 0; i < shown.size(); i++) {
            Value cell = cells.get(i);
            if (shown.get(i).isEmpty()) {
                continue;
            }
            double middle = left(i) + width() / 2;
            double level = top(i) + height() / 2;
            if (!cell.isSound()) {
                double backing = Math.min(width(), Svg.width(shown.get(i), Svg.SMALL) + 16);
                double tall = Math.min(height() - 6, 22);
                fill(svg, Svg.box(middle - backing / 2, level - tall / 2, backing, tall), shade(cell));
            }
            String ink = shade(cell) < 0.6 * SHADES ? "#000" : "#fff";
            svg.text(middle, level + 4, shown.get(i), "font-size='" + Svg.SMALL + "' fill='" + ink + "'");
        }
    }

    private boolean fit(List<String> texts) {
        return height() >= 20 && texts.stream().allMatch(text -> Svg.width(text, Svg.SMALL) + 3 <= width());
    }

    private void sides(Svg svg) {
        int columns = x.values().size();
        double widest = IntStream.range(0, columns)
                .mapToObj(i -> Svg.width(x.label(i), Svg.NORMAL))
                .reduce(0.0, Math::max);
        for (int i = 0; i < columns; i += (int) Math.ceil((widest + 10) / width())) {
            svg.text(left(i) + width() / 2, BOTTOM + 18, x.label(i), "");
        }
        for (int i = 0; i < y.values().size(); i += (int) Math.ceil(18 / height())) {
            svg.text(LEFT - 7, top(i * columns) + height() / 2 + 4.5, y.label(i), "text-anchor='end'");
        }
        svg.stroke(Svg.box(LEFT, TOP, RIGHT - LEFT, BOTTOM - TOP), Svg.INK, 1);
        svg.title((LEFT + RIGHT) / 2, BOTTOM + 40, Scale.titled(x.name(), x.unit(), false), RIGHT - LEFT, false);
        svg.title(17, (TOP + BOTTOM) / 2, Scale.titled(y.name(), y.unit(), false), TOP + BOTTOM, true);
    }

    private void bar(Svg svg) {
        double left = RIGHT + 14;
        double length = BOTTOM - TOP;
        for (int shade = 0; shade < SHADES; shade++) {
            fill(svg, Svg.box(left, BOTTOM - (shade + 1) * length / SHADES, 14, length / SHADES), shade);
        }
        StringBuilder frame = new StringBuilder(Svg.box(left, TOP, 14, length));
        for (double tick : colour.ticks()) {
            double at = BOTTOM - length * colour.ofTick(tick);
            frame.append(Svg.segment(left + 14, at, left + 18, at));
            svg.text(left + 21, at + 4.5, Scale.label(tick), "text-anchor='start'");
        }
        svg.stroke(frame, Svg.INK, 1);
        svg.title(Svg.WIDTH - 8, (TOP + BOTTOM) / 2, colour.title(), TOP + BOTTOM, true);
    }

    private static void fill(Svg svg, CharSequence boxes, int shade) {
        double place = shade * (RAMP.length - 1.0) / (SHADES - 1);
        int below = Math.min(RAMP.length - 2, (int) place);
        StringBuilder hex = new StringBuilder("#");
        for (int i = 0; i < 3; i++) {
            long level = Math.round(RAMP[below][i] + (place - below) * (RAMP[below + 1][i] - RAMP[below][i]));
            hex.append(Long.toHexString(0x100 + level).substring(1));
        }
        svg.path(boxes, "fill='" + hex + "' shape-rendering='crispEdges'");
    }

    private int shade(Value cell) {
        return Math.min(
                SHADES - 1, (int) (SHADES * colour.of(cell.mean().orElseThrow().value())));
    }

    private double width() {
        return (RIGHT - LEFT) / x.values().size();
    }

    private double height() {
        return (BOTTOM - TOP) / y.values().size();
    }

    private double left(int cell) {
        return LEFT + (cell % x.values().size()) * width();
    }

    private double top(int cell) {
        int row = cell / x.values().size();
        return BOTTOM - (row + 1) * height();
    }
}
