package dev.drydock.report.figure;

import dev.drydock.record.Estimate;
import dev.drydock.report.figure.Line.Point;
import dev.drydock.report.figure.Line.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Draws lines into an area: all intervals, then all curves, then all markers. */
final class LinePainter {
    /** On a line of many points, markers that would be closer to the one before them are left out, unless their marks differ. */
    private static final double CLOSEST = 15;

    private static final int MANY_POINTS = 36;

    /** More whiskers on one line would hide its markers. */
    private static final int MOST_WHISKERS = 12;

    private final Picture picture;
    private final Area area;

    LinePainter(Picture picture, Area area) {
        this.picture = picture;
        this.area = area;
    }

    void draw(List<Line> lines) {
        List<Line> marked =
                lines.stream().filter(line -> line.style().hasMarkers()).toList();
        marked.forEach(line -> intervals(line, marked.size() > 3 ? 0.1 : 0.18));
        for (Line line : lines) {
            if (line.style() == Style.BARS) {
                bars(line);
            } else if (line.style() == Style.PERCENTILES) {
                line.points()
                        .forEach(point -> picture.fill(
                                Paths.box(area.left(), yOf(point) - Line.BAR / 2, xOf(point) - area.left(), Line.BAR),
                                line.look().colour(),
                                Line.BAR_OPACITY));
            } else if (line.style().hasCurve()) {
                curve(line);
            }
        }
        Signs signs = new Signs(area.left(), picture.width(), area.bottom());
        for (int i = 0; i < marked.size(); i++) {
            markers(marked, i, signs);
        }
        signs.draw(picture);
    }

    /** Draws a band along each stretch of sound means whose x is exact, and whiskers for all other points. */
    private void intervals(Line line, double opacity) {
        List<Point> points = line.points();
        boolean banded = (line.style() == Style.MEANS || points.size() > MOST_WHISKERS) && line.hasExactPlaces();
        StringBuilder bands = new StringBuilder();
        StringBuilder whiskers = new StringBuilder();
        for (int from = 0, until; from < points.size(); from = until) {
            until = banded ? line.endOfStretch(from) : from + 1;
            List<Point> stretch = points.subList(from, until);
            if (stretch.size() == 1) {
                whiskers.append(isShown(stretch.getFirst()) ? whiskers(stretch.getFirst()) : "");
            } else if (stretch.getFirst().y().mean().orElseThrow().samples() > 1) {
                List<double[]> outline = along(stretch, Estimate::high);
                outline.addAll(along(stretch.reversed(), Estimate::low));
                outline.add(outline.getFirst());
                bands.append(area.path(outline, true));
            }
        }
        picture.fill(bands, line.look().colour(), opacity);
        picture.stroke(whiskers, line.look().colour(), 1);
    }

    /** A whisker that goes on beyond the axis has no cap. */
    private String whiskers(Point point) {
        Estimate sideways = point.x().orElseThrow();
        Estimate upright = point.y().mean().orElseThrow();
        double x = xOf(point);
        double y = yOf(point);
        StringBuilder path = new StringBuilder();
        for (double end : List.of(upright.low(), upright.high())) {
            if (Math.abs(area.yOf(end) - y) >= 1) {
                path.append(Paths.segment(x, y, x, area.yOf(end)) + (area.y().has(end) ? "m-3 0h6" : ""));
            }
        }
        for (double end : List.of(sideways.low(), sideways.high())) {
            if (Math.abs(area.xOf(end) - x) >= 1) {
                path.append(Paths.segment(x, y, area.xOf(end), y) + (area.x().has(end) ? "m0-3v6" : ""));
            }
        }
        return path.toString();
    }

    private static List<double[]> along(List<Point> points, ToDoubleFunction<Estimate> height) {
        List<double[]> values = new ArrayList<>();
        for (Point point : points) {
            values.add(new double[] {
                point.x().orElseThrow().value(),
                height.applyAsDouble(point.y().mean().orElseThrow())
            });
        }
        return values;
    }

    private void curve(Line line) {
        List<Point> points = line.points();
        StringBuilder sound = new StringBuilder();
        StringBuilder thin = new StringBuilder();
        for (int from = 0, until; from < points.size(); from = until) {
            until = line.endOfStretch(from);
            if (until > from + 1) {
                sound.append(area.path(along(points.subList(from, until), Estimate::value), false));
            } else if (line.style() == Style.CURVE && isShown(points.get(from))) {
                sound.append("M" + Paths.point(xOf(points.get(from)) - 1.5, yOf(points.get(from))) + "h3");
            }
            if (until < points.size()
                    && points.get(until - 1).isDrawn()
                    && points.get(until).isDrawn()) {
                thin.append(area.path(along(points.subList(until - 1, until + 1), Estimate::value), false));
            }
        }
        Look look = line.look();
        picture.stroke(thin, look.colour(), 0.7);
        picture.shape(sound, "", 1, look.colour(), look.width(), look.dashes());
    }

    /** Even the shortest bar is wide enough to be seen. */
    private void bars(Line line) {
        double row = (area.bottom() - area.top()) / area.y().rows().size();
        double height = line.look().width() * Math.min(1, row / Lettering.LINE);
        StringBuilder bars = new StringBuilder();
        for (Point point : line.points()) {
            Estimate span = point.x().orElseThrow();
            if (area.x().of(span.high()) >= 0 && area.x().of(span.low()) <= 1) {
                double left = area.xOf(span.low());
                bars.append(
                        Paths.box(left, yOf(point) - height / 2, Math.max(1, area.xOf(span.high()) - left), height));
            }
        }
        picture.fill(bars, line.look().colour(), 1);
    }

    private void markers(List<Line> lines, int index, Signs signs) {
        Line line = lines.get(index);
        List<Line> later = lines.subList(index + 1, lines.size());
        StringBuilder filled = new StringBuilder();
        StringBuilder hollow = new StringBuilder();
        StringBuilder crosses = new StringBuilder();
        String colour = line.look().colour();
        Point last = null;
        for (Point point : line.points()) {
            if (!isShown(point)) {
                if (!point.isDrawn()
                        && point.x().filter(at -> area.x().has(at.value())).isPresent()) {
                    // Stacked above the axis, so that the crosses of several lines do not hide each other.
                    crosses.append(Paths.cross(xOf(point), area.bottom() - 8 - 10 * index));
                }
                last = null;
            } else if (last == null || line.points().size() < MANY_POINTS || !isCrowded(last, point)) {
                (point.isSound() ? filled : hollow)
                        .append("M" + Paths.point(xOf(point), yOf(point))
                                + line.marker(point, later, some -> new double[] {xOf(some), yOf(some)}));
                signs.add(xOf(point), yOf(point), Mark.signs(point.y().marks()), colour);
                if (!point.label().isEmpty()) {
                    double end = area.xOf(point.x().orElseThrow().high());
                    picture.text(end + point.gap(), yOf(point) + 4, point.label(), Picture.SMALL, 0);
                }
                last = point;
            }
        }
        picture.fill(filled, colour, 1);
        picture.shape(hollow, Picture.PAPER, 1, colour, 1.4, "");
        picture.stroke(crosses, colour, 1.5);
    }

    private boolean isShown(Point point) {
        return point.isDrawn()
                && area.x().has(point.x().orElseThrow().value())
                && area.y().has(point.y().mean().orElseThrow().value());
    }

    private boolean isCrowded(Point last, Point next) {
        return Math.abs(xOf(next) - xOf(last)) < CLOSEST
                && Math.abs(yOf(next) - yOf(last)) < CLOSEST
                && last.y().marks().equals(next.y().marks());
    }

    private double xOf(Point point) {
        return area.xOf(point.x().orElseThrow().value());
    }

    private double yOf(Point point) {
        return area.yOf(point.y().mean().orElseThrow().value());
    }
}
