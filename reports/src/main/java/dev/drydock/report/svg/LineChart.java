package dev.drydock.report.svg;

import dev.drydock.record.Estimate;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Curves with their confidence intervals. Each has its own colour, dashes and marker, so that they differ in black and
 * white too. Only sound values are joined by the curve and its band; one with marks is hollow and hangs on a thin line.
 *
 * @param lines {@link #MOST_LINES} at most
 * @param levels values to compare the curves with
 */
public record LineChart(Scale x, Scale y, List<Line> lines, List<Level> levels) {
    /** Number of curves that can be told apart. */
    public static final int MOST_LINES = 8;

    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", Svg.INK, "#56b4e9", "#8a939e");
    private static final List<String> DASHES =
            List.of("none", "8 4", "2 3", "10 3 2 3", "4 3", "14 4", "8 3 2 3 2 3", "2 6");

    /** Outlines around the current point. */
    private static final List<String> MARKERS = List.of(
            "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z",
            "m-3.5-3.5h7v7h-7z",
            "m0-5l4.5 8h-9z",
            "m0-5l5 5l-5 5l-5-5z",
            "m0 5l4.5-8h-9z",
            "m5 0l-8 4.5v-9z",
            "m-5 0l8 4.5v-9z",
            "m-4-4h8l-8 8h8z");

    private static final double LEFT = 76;
    private static final double RIGHT = Svg.WIDTH - 16;
    private static final double TOP = 22;
    private static final double BOTTOM = 330;
    private static final double PADDING = 16;

    /** On a curve of many points, markers that would be closer to the one before them are left out, unless their marks differ. */
    private static final double CLOSEST = 15;

    private static final int MANY_POINTS = 36;

    /**
     * A point of a curve.
     *
     * @param x with an interval if it was measured; empty if that failed
     */
    public record Point(Optional<Estimate> x, Value y) {
        private boolean isDrawn() {
            return x.isPresent() && y.mean().isPresent();
        }

        private boolean isSound() {
            return x.isPresent() && y.isSound();
        }
    }

    /**
     * A curve through points in their order; the only one of a chart needs no name.
     *
     * @param boundaries the values of x at which a search found its conditions to stop holding
     */
    public record Line(String name, List<Point> points, List<Estimate> boundaries) {}

    /** A horizontal line. */
    public record Level(String name, double y) {}

    /** Returns the document. */
    public String svg(String title, String caption) {
        Svg svg = new Svg(BOTTOM + 48);
        axes(svg);
        for (int i = 0; i < lines.size(); i++) {
            intervals(svg, lines.get(i).points(), COLOURS.get(i));
        }
        Signs signs = new Signs(LEFT, Svg.WIDTH, BOTTOM);
        for (int i = 0; i < lines.size(); i++) {
            curve(svg, i);
            markers(svg, i, signs);
        }
        signs.draw(svg);
        guides(svg);
        Mark.explain(
                svg,
                lines.stream()
                        .flatMap(line -> line.points().stream())
                        .map(Point::y)
                        .toList(),
                "Hollow points:");
        boolean cut = lines.stream()
                .flatMap(line -> line.points().stream())
                .anyMatch(point -> point.y().mean().filter(y::cuts).isPresent()
                        || point.x().filter(x::cuts).isPresent());
        return svg.finish(title, caption + (cut ? " Some intervals go beyond the axes." : ""));
    }

    private void axes(Svg svg) {
        StringBuilder grid = new StringBuilder();
        StringBuilder frame =
                new StringBuilder("M" + Svg.point(LEFT, TOP) + "V" + Svg.number(BOTTOM) + "H" + Svg.number(RIGHT));
        for (double tick : y.ticks()) {
            double at = down(y.ofTick(tick));
            grid.append(Svg.segment(LEFT, at, RIGHT, at));
            frame.append(Svg.segment(LEFT - 4, at, LEFT, at));
            svg.text(LEFT - 8, at + 4.5, Scale.label(tick), "text-anchor='end'");
        }
        for (double tick : x.ticks()) {
            double at = across(x.ofTick(tick));
            frame.append(Svg.segment(at, BOTTOM, at, BOTTOM + 4));
            svg.text(at, BOTTOM + 19, Scale.label(tick), "");
        }
        if (x.zeroApart()) {
            frame.append("M" + Svg.point(across(Scale.APART / 2) - 4, BOTTOM + 5) + "l4-10m4 0l-4 10");
        }
        svg.stroke(grid, Svg.GRID, 1);
        svg.stroke(frame, Svg.INK, 1);
        svg.title((LEFT + RIGHT) / 2, BOTTOM + 40, x.title(), RIGHT - LEFT, false);
        svg.title(17, (TOP + BOTTOM) / 2, y.title(), TOP + BOTTOM, true);
    }

    /** Draws the levels, and each boundary as an upright line in a strip that is its interval. */
    private void guides(Svg svg) {
        svg.endLine();
        for (Level level : levels) {
            double at = down(y.of(level.y()));
            double sample = svg.entry(level.name(), 30, Svg.SMALL);
            svg.path(
                    Svg.segment(LEFT, at, RIGHT, at)
                            + Svg.segment(sample, svg.entryMiddle(), sample + 24, svg.entryMiddle()),
                    "fill='none' stroke='" + Svg.INK + "' stroke-dasharray='6 3'");
        }
        for (int i = 0; i < lines.size(); i++) {
            for (Estimate boundary : lines.get(i).boundaries()) {
                strip(
                        svg,
                        across(x.of(boundary.low())),
                        across(x.of(boundary.value())),
                        across(x.of(boundary.high())),
                        TOP,
                        BOTTOM,
                        COLOURS.get(i));
            }
        }
        if (lines.stream().anyMatch(line -> !line.boundaries().isEmpty())) {
            double at = svg.entry("boundary with its interval", 18, Svg.SMALL);
            strip(
                    svg,
                    at,
                    at + 6,
                    at + 12,
                    svg.entryMiddle() - 7,
                    svg.entryMiddle() + 7,
                    lines.size() == 1 ? COLOURS.getFirst() : Svg.INK);
        }
    }

    private static void strip(
            Svg svg, double left, double middle, double right, double top, double bottom, String colour) {
        svg.path(Svg.box(left, top, right - left, bottom - top), "fill='" + colour + "' fill-opacity='0.12'");
        svg.stroke(Svg.segment(middle, top, middle, bottom), colour, 1);
    }

    /** Draws a band along each stretch of sound points whose x is exact, and whiskers for all other points. */
    private void intervals(Svg svg, List<Point> points, String colour) {
        boolean exact = points.stream().flatMap(point -> point.x().stream()).allMatch(at -> at.samples() == 0);
        StringBuilder bands = new StringBuilder();
        StringBuilder whiskers = new StringBuilder();
        for (int from = 0, until; from < points.size(); from = until) {
            until = exact ? endOfStretch(points, from) : from + 1;
            List<Point> stretch = points.subList(from, until);
            if (stretch.size() == 1) {
                whiskers.append(stretch.getFirst().isDrawn() ? whiskers(stretch.getFirst()) : "");
            } else if (stretch.getFirst().y().mean().orElseThrow().samples() > 1) {
                bands.append(
                        "M" + along(stretch, Estimate::high) + " " + along(stretch.reversed(), Estimate::low) + "z");
            }
        }
        svg.path(bands, "fill='" + colour + "' fill-opacity='" + (lines.size() > 3 ? "0.1" : "0.18") + "'");
        svg.stroke(whiskers, colour, 1);
    }

    /** Returns the index after a run of sound points; after the point itself if it is not sound. */
    private static int endOfStretch(List<Point> points, int from) {
        int until = from + 1;
        while (until < points.size()
                && points.get(from).isSound()
                && points.get(until).isSound()) {
            until++;
        }
        return until;
    }

    private String whiskers(Point point) {
        Estimate sideways = point.x().orElseThrow();
        Estimate upright = point.y().mean().orElseThrow();
        double low = down(y.of(upright.low()));
        double high = down(y.of(upright.high()));
        double left = across(x.of(sideways.low()));
        double right = across(x.of(sideways.high()));
        // A whisker that goes on beyond the axis has no cap.
        String cap = upright.high() > y.high() * y.divisor() ? "" : "m-3 0h6";
        return (low - high < 1 ? "" : "M" + Svg.point(xOf(point) - 3, low) + "h6m-3 0V" + Svg.number(high) + cap)
                + (right - left < 1
                        ? ""
                        : "M" + Svg.point(left, yOf(point) - 3) + "v6m0-3H" + Svg.number(right) + "m0-3v6");
    }

    private String along(List<Point> points, ToDoubleFunction<Estimate> height) {
        return points.stream()
                .map(point -> Svg.point(
                        xOf(point),
                        down(y.of(height.applyAsDouble(point.y().mean().orElseThrow())))))
                .collect(Collectors.joining(" "));
    }

    private void curve(Svg svg, int index) {
        Line line = lines.get(index);
        List<Point> points = line.points();
        StringBuilder sound = new StringBuilder();
        StringBuilder thin = new StringBuilder();
        for (int from = 0, until; from < points.size(); from = until) {
            until = endOfStretch(points, from);
            if (until > from + 1) {
                sound.append("M" + along(points.subList(from, until), Estimate::value));
            }
            if (until < points.size()
                    && points.get(until - 1).isDrawn()
                    && points.get(until).isDrawn()) {
                thin.append("M" + along(points.subList(until - 1, until + 1), Estimate::value));
            }
        }
        String colour = COLOURS.get(index);
        if (!line.name().isEmpty()) {
            double at = svg.entry(line.name(), 50, Svg.NORMAL);
            sound.append(Svg.segment(at, svg.entryMiddle(), at + 44, svg.entryMiddle()));
            svg.path("M" + Svg.point(at + 22, svg.entryMiddle()) + MARKERS.get(index), "fill='" + colour + "'");
        }
        svg.stroke(thin, colour, 0.6);
        svg.path(
                sound,
                "fill='none' stroke='" + colour + "' stroke-width='2' stroke-linejoin='round' stroke-dasharray='"
                        + DASHES.get(index) + "'");
    }

    private void markers(Svg svg, int index, Signs signs) {
        StringBuilder filled = new StringBuilder();
        StringBuilder hollow = new StringBuilder();
        StringBuilder crosses = new StringBuilder();
        String colour = COLOURS.get(index);
        Point last = null;
        List<Point> points = lines.get(index).points();
        for (Point point : points) {
            if (!point.isDrawn()) {
                // Stacked above the axis, so that the crosses of several curves do not hide each other.
                crosses.append(point.x().isEmpty() ? "" : Svg.cross(xOf(point), BOTTOM - 8 - 10 * index));
                last = null;
            } else if (last == null || points.size() < MANY_POINTS || !isCrowded(last, point)) {
                (point.isSound() ? filled : hollow)
                        .append("M" + Svg.point(xOf(point), yOf(point)) + MARKERS.get(index));
                signs.add(xOf(point), yOf(point), Mark.signs(point.y().marks()), colour);
                last = point;
            }
        }
        svg.path(filled, "fill='" + colour + "'");
        svg.path(hollow, "fill='" + Svg.PAPER + "' stroke='" + colour + "' stroke-width='1.4'");
        svg.stroke(crosses, colour, 1.5);
    }

    private boolean isCrowded(Point last, Point next) {
        return Math.abs(xOf(next) - xOf(last)) < CLOSEST
                && Math.abs(yOf(next) - yOf(last)) < CLOSEST
                && last.y().marks().equals(next.y().marks());
    }

    private double xOf(Point point) {
        return across(x.of(point.x().orElseThrow().value()));
    }

    private double yOf(Point point) {
        return down(y.of(point.y().mean().orElseThrow().value()));
    }

    private static double across(double place) {
        return LEFT + PADDING + place * (RIGHT - LEFT - 2 * PADDING);
    }

    private static double down(double place) {
        return BOTTOM - place * (BOTTOM - TOP);
    }
}
