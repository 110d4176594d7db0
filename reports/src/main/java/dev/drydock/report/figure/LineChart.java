package dev.drydock.report.figure;

import dev.drydock.record.Estimate;
import dev.drydock.report.figure.Line.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plots below each other, with a common horizontal axis. Each has the legend of those lines above it that are new.
 *
 * @param spans stretches of the horizontal axis in which there was a fault
 */
public record LineChart(Scale x, List<Plot> plots, List<Estimate> spans) implements Chart {
    /** Number of lines that are easy to tell apart. */
    public static final int MOST_LINES = 8;

    private static final double MOST_ROWS = 30;

    private static final int MOST_NAME_LINES = 4;
    private static final double SAMPLE = 32;

    /**
     * Lines with a common vertical axis.
     *
     * @param label what distinguishes it from the other plots; may be empty
     * @param levels values to compare the lines with
     */
    public record Plot(String label, Scale y, List<Line> lines, List<Level> levels) {
        /** Creates a plot without levels. */
        public Plot(String label, Scale y, List<Line> lines) {
            this(label, y, lines, List.of());
        }

        /** Returns its lines by their entries in the legend, except those already explained, to which it adds them. */
        public Map<String, List<Line>> legend(List<String> explained) {
            Map<String, List<Line>> byName = new LinkedHashMap<>();
            for (boolean own : List.of(true, false)) {
                lines.stream()
                        .filter(line -> line.look().legend().isEmpty() == own && !explained.contains(entry(line)))
                        .forEach(line -> byName.computeIfAbsent(entry(line), name -> new ArrayList<>())
                                .add(line));
            }
            explained.addAll(byName.keySet());
            return byName;
        }

        /** Returns the height of a named row in lines of text. Bars of percentiles lie side by side in it. */
        public double rowHeight() {
            return Math.max(
                    1,
                    0.7
                            * (1
                                    + (double) lines.stream()
                                            .filter(line -> line.style() == Style.PERCENTILES)
                                            .count()));
        }

        /** Theory that is known of only one of several series is called after it. */
        private String entry(Line line) {
            List<Line> others = lines.stream()
                    .filter(other -> !other.name().equals(line.name()))
                    .toList();
            boolean single = (line.look().equals(Look.EXACT) || line.look().equals(Look.LIMIT))
                    && !line.name().isEmpty()
                    && !others.isEmpty()
                    && others.stream().noneMatch(other -> other.look().equals(line.look()));
            return line.legend() + (single ? " (" + line.name() + ")" : "");
        }
    }

    /** A horizontal line. */
    public record Level(String name, double y) {}

    /** Creates a chart of one plot. */
    public LineChart(Scale x, Plot plot) {
        this(x, List.of(plot), List.of());
    }

    /** Returns one legend for several charts, and then a picture of each. The widths are in millimetres. */
    public static List<Picture> sharingLegend(String title, List<LineChart> charts, double whole, double each) {
        Picture key = new Picture("Legend", whole);
        List<String> explained = new ArrayList<>(List.of(""));
        List<Line> lines = charts.stream().flatMap(LineChart::lines).toList();
        legend(key, new Plot("", charts.getFirst().x, lines), explained, Picture.MARGIN);
        Legend notes = new Legend(Picture.SMALL);
        List<Picture> pictures = new ArrayList<>(List.of(key));
        for (LineChart chart : charts) {
            pictures.add(new Picture(title, each));
            chart.draw(pictures.getLast(), explained, key, notes);
        }
        notes.draw(key, "", Picture.MARGIN);
        return pictures;
    }

    @Override
    public void draw(Picture picture) {
        Legend notes = new Legend(Picture.SMALL);
        double left = draw(picture, new ArrayList<>(List.of("")), picture, notes);
        notes.draw(picture, "", left);
    }

    /** Draws the plots, collects notes to be drawn on {@code key}, and returns the plots' left edge. */
    private double draw(Picture picture, List<String> explained, Picture key, Legend notes) {
        double left = plots.stream()
                .map(plot -> Axes.width(picture, plot.y, height(picture, plot)))
                .reduce(0.0, Math::max);
        double padding = lines().allMatch(line -> line.style() != Style.MEANS)
                        && x.swept().isEmpty()
                ? 0
                : 10;
        double lastLabel = Lettering.width(
                Ticks.labels(x, Ticks.of(x, picture.width() - left, true)).getLast(), Picture.NORMAL);
        double right = picture.width() - Picture.MARGIN - Math.max(0, Math.max(6, lastLabel / 2) - padding);
        right -= lines().flatMap(line -> line.points().stream())
                .filter(point -> !point.label().isEmpty())
                .map(point -> point.gap() + Lettering.width(point.label(), Picture.SMALL) - 6)
                .reduce(0.0, Math::max);
        for (int i = 0; i < plots.size(); i++) {
            Plot plot = plots.get(i);
            picture.extend(i == 0 ? 0 : 9);
            legend(picture, plot, explained, left);
            double room = (picture.width() - Picture.MARGIN - left) / 1.2;
            for (String label :
                    plot.label.isEmpty() ? List.<String>of() : Lettering.lines(plot.label, Picture.NORMAL, room)) {
                double y = picture.extend(Lettering.LINE) + 16;
                picture.text(new Picture.Text(left, y, label, Picture.NORMAL, 0, Picture.INK, true, false));
            }
            double top = picture.extend(8 + height(picture, plot)) + 8;
            Area area = new Area(x, plot.y, left, right, top, picture.extend(0), padding);
            picture.fill(
                    spans.stream().map(span -> strip(area, span)).collect(Collectors.joining()), Look.VERMILION, 0.12);
            Axes.draw(picture, area, i == plots.size() - 1, plot.rowHeight() > 1);
            new LinePainter(picture, area).draw(plot.lines);
            guides(picture, area, plot, key, notes);
        }
        Axes.below(picture, x.title(), left, right);
        if (!spans.isEmpty()) {
            notes.add("fault", 18, (at, y) -> key.fill(Paths.box(at, y - 6, 13, 12), Look.VERMILION, 0.12));
        }
        Mark.explain(key, notes, marked());
        return left;
    }

    private List<Value> marked() {
        return lines().filter(line -> line.style().hasMarkers())
                .flatMap(line -> line.points().stream())
                .map(Line.Point::y)
                .toList();
    }

    /** Returns a sentence for the caption about the hollow markers, with a space before it; empty if there are none. */
    String hollowMarkers() {
        List<String> reasons = marked().stream()
                .flatMap(value -> value.marks().stream())
                .distinct()
                .map(mark -> mark.meaning() + " (" + mark.sign() + ")")
                .toList();
        return reasons.isEmpty() ? "" : " Hollow markers: " + String.join("; ", reasons) + ".";
    }

    private Stream<Line> lines() {
        return plots.stream().flatMap(plot -> plot.lines.stream());
    }

    private double height(Picture picture, Plot plot) {
        if (!plot.y.rows().isEmpty()) {
            int lines = plot.y.rows().stream()
                    .map(name -> Axes.name(picture, name).size())
                    .reduce(1, Math::max);
            return Lettering.LINE
                    * Math.max(plot.rowHeight(), Math.min(MOST_NAME_LINES, lines))
                    * Math.min(MOST_ROWS, plot.y.rows().size() + 0.2);
        }
        double whole = Math.clamp(0.55 * picture.width(), 160, 320);
        // A plot among others is lower, unless its title would then take three lines.
        double low = Math.max(120, 0.55 * whole);
        boolean cramped = Axes.titleWidth(plot.y.title(), low) > 3 * Lettering.LINE;
        return Math.rint(plots.size() == 1 ? whole : cramped ? Math.max(150, low) : low);
    }

    /** Names that begin alike, such as {@code Cores: 1} and {@code Cores: 2}, get that beginning as a heading. */
    static void legend(Picture picture, Plot plot, List<String> explained, double left) {
        Map<String, List<Line>> byName = plot.legend(explained);
        List<String> names = byName.keySet().stream()
                .filter(name -> byName.get(name).getFirst().look().legend().isEmpty())
                .toList();
        String first = names.size() < 2 ? "" : names.getFirst();
        String common = first.substring(0, first.indexOf(": ") + 1);
        boolean headed = !common.isEmpty()
                && names.stream()
                        .allMatch(name -> name.lastIndexOf(": ") == common.length() - 1 && name.startsWith(common));
        Legend legend = new Legend(Picture.NORMAL);
        byName.forEach((name, lines) -> {
            boolean wide = lines.stream().anyMatch(line -> line.style().hasCurve());
            double width = wide ? SAMPLE : 12;
            // Samples of several looks would blend into one that no line has.
            Look look = lines.getFirst().look();
            List<Line> shown = lines.stream()
                    .filter(line -> look.legend().isEmpty() || line.look().equals(look))
                    .toList();
            legend.add(
                    headed && names.contains(name) ? name.substring(common.length() + 1) : name,
                    width + 4,
                    (at, y) -> shown.forEach(line -> sample(picture, line, at, y, width)));
        });
        legend.draw(picture, headed ? common : "", left);
    }

    private static void sample(Picture picture, Line line, double x, double y, double width) {
        Look look = line.look();
        if (line.style() == Style.BARS) {
            picture.fill(Paths.box(x, y - look.width() / 2, width, look.width()), look.colour(), 1);
        } else if (line.style().hasCurve()) {
            picture.shape(Paths.segment(x, y, x + width, y), "", 1, look.colour(), look.width(), look.dashes());
        }
        if (line.style().hasMarkers()) {
            picture.fill("M" + Paths.point(x + width / 2, y) + look.marker(), look.colour(), 1);
        }
    }

    /** Draws the levels, and each boundary as an upright line in a strip that is its interval. */
    private static void guides(Picture picture, Area area, Plot plot, Picture key, Legend notes) {
        for (Level level : plot.levels) {
            if (plot.y.has(level.y)) {
                level(picture, area.left(), area.right(), area.yOf(level.y));
                notes.add(level.name, 28, (at, y) -> level(key, at, at + 24, y));
            }
        }
        for (Line line : plot.lines) {
            for (Estimate boundary : line.boundaries()) {
                double at = area.xOf(boundary.value());
                picture.fill(strip(area, boundary), line.look().colour(), 0.12);
                if (area.x().has(boundary.value())) {
                    picture.stroke(
                            Paths.segment(at, area.top(), at, area.bottom()),
                            line.look().colour(),
                            1);
                }
            }
        }
        List<Line> bounded =
                plot.lines.stream().filter(line -> !line.boundaries().isEmpty()).toList();
        if (!bounded.isEmpty()) {
            String colour = bounded.size() == 1 ? bounded.getFirst().look().colour() : Picture.INK;
            notes.add("boundary with its interval", 18, (at, y) -> {
                key.fill(Paths.box(at, y - 7, 12, 14), colour, 0.12);
                key.stroke(Paths.segment(at + 6, y - 7, at + 6, y + 7), colour, 1);
            });
        }
    }

    private static void level(Picture picture, double left, double right, double y) {
        picture.shape(Paths.segment(left, y, right, y), "", 1, Picture.INK, 1, "6 3");
    }

    private static String strip(Area area, Estimate span) {
        double left = area.xOf(span.low());
        return area.x().of(span.high()) < 0 || area.x().of(span.low()) > 1
                ? ""
                : Paths.box(left, area.top(), Math.max(1, area.xOf(span.high()) - left), area.bottom() - area.top());
    }

    @Override
    public String beyondAxes() {
        boolean values = false;
        boolean intervals = false;
        for (Plot plot : plots) {
            for (Line line : plot.lines) {
                for (Line.Point point : line.points()) {
                    if (point.isDrawn() && line.style() != Style.BARS) {
                        Estimate across = point.x().orElseThrow();
                        Estimate up = point.y().mean().orElseThrow();
                        values |= x.has(across.value())
                                ? !plot.y.has(up.value())
                                : line.style().hasMarkers();
                        intervals |= line.style().hasMarkers() && (x.cuts(across) || plot.y.cuts(up));
                    }
                }
            }
        }
        return values ? "Some values lie beyond the axes." : intervals ? "Some intervals go beyond the axes." : "";
    }
}
