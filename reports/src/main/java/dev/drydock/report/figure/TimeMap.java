package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Named rows against time, which get darker as their value rises. Faults are in strips above them, and a plot over the
 * same time may follow below.
 *
 * @param colour the axis of the values
 * @param below none or one
 */
public record TimeMap(Scale time, Scale colour, List<Row> rows, List<Fault> faults, List<LineChart.Plot> below)
        implements Chart {

    private static final double STRIP = 5;
    private static final double NAMED_STRIP = Lettering.LINE + STRIP + 2;
    private static final int MOST_STRIPS = 3;
    private static final double LOW_PLOT = 56;
    private static final double HATCHING = 5;

    /** Rows lower than this have no lines between them. */
    private static final double ROOMY = 6;

    /** A row, whose cells are in order of time and leave no gaps. */
    public record Row(String name, List<Cell> cells) {}

    /** The value in a stretch of time. */
    public record Cell(double from, double until, double value, boolean down) {}

    /** A fault, with the names of the rows that it hits, if any. */
    public record Fault(String what, double from, double until, List<String> rows) {}

    @Override
    public void draw(Picture picture) {
        double length = Math.clamp(Lettering.LINE * rows.size(), 128, 336);
        Scale names = new Scale(
                "",
                1,
                rows.size() - 0.5,
                -0.5,
                Scale.Kind.LINEAR,
                List.of(),
                rows.stream().map(Row::name).toList());
        double left = below.stream()
                .map(plot -> Axes.width(picture, plot.y(), LOW_PLOT))
                .reduce(Axes.width(picture, names, length), Math::max);
        Shades shades = new Shades(colour);
        double right = shades.right(picture, left, length);
        List<List<Fault>> strips = strips();
        picture.extend(Math.max(8, strips.size() * NAMED_STRIP));
        double top = picture.extend(length);
        Area map = new Area(time, names, left, right, top, top + length, 0);
        Legend notes = new Legend(Picture.SMALL);
        Axes.draw(picture, map, below.isEmpty(), false);
        cells(picture, map, shades, notes);
        for (int i = 0; i < strips.size(); i++) {
            faults(picture, map, strips.get(i), top - i * NAMED_STRIP - STRIP - 3);
        }
        if (!strips.isEmpty()) {
            notes.add("fault", 18, (x, y) -> picture.fill(Paths.box(x, y - STRIP / 2, 13, STRIP), Look.VERMILION, 1));
        }
        shades.bar(picture, right, top, length);
        for (LineChart.Plot plot : below) {
            picture.extend(8);
            LineChart.legend(picture, plot, new ArrayList<>(), left);
            double from = picture.extend(6 + LOW_PLOT) + 6;
            Area area = new Area(time, plot.y(), left, right, from, from + LOW_PLOT, 0);
            Axes.draw(picture, area, true, false);
            new LinePainter(picture, area).draw(plot.lines());
        }
        Axes.below(picture, time.title(), left, right);
        notes.draw(picture, "", left);
    }

    /** Neighbours that look alike become one box, which keeps the files small. */
    private void cells(Picture picture, Area map, Shades shades, Legend notes) {
        double height = (map.bottom() - map.top()) / rows.size();
        SortedMap<Integer, StringBuilder> byShade = new TreeMap<>();
        StringBuilder hatching = new StringBuilder();
        StringBuilder between = new StringBuilder();
        for (int row = 0; row < rows.size(); row++) {
            double top = map.top() + row * height;
            List<Cell> cells = rows.get(row).cells;
            int[] looks = cells.stream()
                    .mapToInt(cell -> cell.down ? -1 : shades.of(cell.value))
                    .toArray();
            double left = map.left();
            for (int i = 0; i < looks.length; i++) {
                double right = map.xOf(cells.get(i).until);
                if (right > left && (i + 1 == looks.length || looks[i + 1] != looks[i])) {
                    byShade.computeIfAbsent(looks[i], any -> new StringBuilder())
                            .append(Paths.box(left, top, right - left, height));
                    hatching.append(looks[i] < 0 ? Paths.hatching(left, top, right - left, height, HATCHING) : "");
                    left = right;
                }
            }
            between.append(row > 0 && height >= ROOMY ? Paths.segment(map.left(), top, map.right(), top) : "");
        }
        StringBuilder down = byShade.remove(-1);
        byShade.forEach((shade, boxes) -> Shades.fill(picture, boxes, shade));
        if (down != null) {
            down(picture, down, hatching);
            notes.add(
                    "down",
                    18,
                    (x, y) -> down(picture, Paths.box(x, y - 6, 13, 12), Paths.hatching(x, y - 6, 13, 12, HATCHING)));
        }
        picture.stroke(between, Picture.GRID, 0.6);
        picture.stroke(
                Paths.box(map.left(), map.top(), map.right() - map.left(), map.bottom() - map.top()), Picture.INK, 1);
    }

    private static void down(Picture picture, CharSequence boxes, CharSequence hatching) {
        // A dark page would darken the colour of paper, which would look like a high value.
        picture.fill(boxes, "#fefefe", 1);
        picture.stroke(hatching, Look.VERMILION, 0.9);
    }

    /** Divides the visible faults among strips, so that they overlap only in the last. */
    private List<List<Fault>> strips() {
        List<List<Fault>> strips = new ArrayList<>();
        faults.stream()
                .filter(fault -> time.of(fault.until) >= 0 && time.of(fault.from) < 1)
                .sorted(Comparator.comparingDouble(Fault::from))
                .forEach(fault -> {
                    int free = 0;
                    while (free < Math.min(strips.size(), MOST_STRIPS - 1)
                            && strips.get(free).getLast().until > fault.from) {
                        free++;
                    }
                    if (free == strips.size()) {
                        strips.add(new ArrayList<>());
                    }
                    strips.get(free).add(fault);
                });
        return strips;
    }

    /** Draws a strip of faults, with their names where there is room, and frames the rows that they hit but leave up. */
    private void faults(Picture picture, Area map, List<Fault> some, double top) {
        double height = (map.bottom() - map.top()) / rows.size();
        StringBuilder strip = new StringBuilder();
        StringBuilder frames = new StringBuilder();
        double free = 0;
        for (Fault fault : some) {
            double middle = (fault.from + Math.min(fault.until, time.high() * time.divisor())) / 2;
            double left = map.xOf(fault.from);
            double width = Math.max(1, map.xOf(fault.until) - left);
            strip.append(Paths.box(left, top, width, STRIP));
            if (left >= free) {
                String name = Lettering.fitted(fault.what, Picture.SMALL, picture.width() - Picture.MARGIN - left);
                picture.text(left, top - 4, name, Picture.SMALL, 0);
                free = left + Lettering.width(name, Picture.SMALL) + 6;
            }
            for (int row = 0; row < rows.size(); row++) {
                if (fault.rows.contains(rows.get(row).name)
                        && rows.get(row).cells.stream()
                                .noneMatch(cell -> cell.down && cell.from <= middle && middle < cell.until)) {
                    frames.append(Paths.box(left, map.top() + row * height, width, height));
                }
            }
        }
        picture.fill(strip, Look.VERMILION, 1);
        picture.stroke(frames, Look.VERMILION, Math.min(1.2, height / 3));
    }

    @Override
    public String beyondAxes() {
        return rows.stream().flatMap(row -> row.cells.stream()).allMatch(cell -> cell.down || colour.has(cell.value))
                ? ""
                : "Some values lie beyond the range of the colours.";
    }
}
