package dev.drydock.report.figure;

import dev.drydock.record.Estimate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A series of a chart. The legend has one entry for all lines of a name, and none for an empty name.
 *
 * @param boundaries the values of x at which a search found its conditions to stop holding
 */
public record Line(String name, Style style, Look look, List<Point> points, List<Estimate> boundaries) {
    /** A marker hides an earlier one whose centre is this near, in the units of a picture. */
    private static final double HIDING = 2.5;

    /** The thickness of a bar of percentiles, in the same units. */
    public static final double BAR = 9;

    /** The opacity of such a bar, on which its marker must show. */
    public static final double BAR_OPACITY = 0.4;

    /** Creates a line without boundaries. */
    public Line(String name, Style style, Look look, List<Point> points) {
        this(name, style, look, points, List.of());
    }

    /** What is drawn of the points. Those with marks have hollow markers. */
    public enum Style {
        /** Markers. Sound points are joined by a curve in the band of their intervals, others by a thin line. */
        MEANS,
        /** Markers with whiskers. */
        POINTS,
        /** Only the curve, which has a gap where a point has no value. */
        CURVE,
        /** The interval of each x, as a bar as thick as the line. */
        BARS,
        /** A bar up to each x, with its interval as whiskers. That of a median ends at the p99. */
        PERCENTILES;

        public boolean hasCurve() {
            return this == MEANS || this == CURVE;
        }

        public boolean hasMarkers() {
            return this == MEANS || this == POINTS || this == PERCENTILES;
        }
    }

    /**
     * A point of a line.
     *
     * @param x with an interval if it was measured; empty if that failed
     * @param label written after its bar; may be empty
     */
    public record Point(Optional<Estimate> x, Value y, String label) {
        public Point(Optional<Estimate> x, Value y) {
            this(x, y, "");
        }

        /** Returns the distance of the label from the end of the bar, which leaves room for signs. */
        double gap() {
            return 8 + 10 * y.marks().size();
        }

        /** Returns a point without intervals; it has no value if y is not a number. */
        public static Point at(double x, double y) {
            return at(x, new Value(Double.isNaN(y) ? Optional.empty() : Optional.of(Value.exact(y)), List.of()));
        }

        /** Returns a point whose x has no interval. */
        public static Point at(double x, Value y) {
            return new Point(Optional.of(Value.exact(x)), y);
        }

        public boolean isDrawn() {
            return x.isPresent() && y.mean().isPresent();
        }

        boolean isSound() {
            return x.isPresent() && y.isSound();
        }
    }

    /** Returns the x of some lines' points, for the axis that is to show them. */
    public static List<Estimate> places(List<Line> lines) {
        return lines.stream()
                .flatMap(line -> line.points.stream())
                .flatMap(point -> point.x.stream())
                .toList();
    }

    /** Returns the y of those of their points that a horizontal axis has. */
    public static List<Estimate> heights(List<Line> lines, Scale x) {
        return lines.stream()
                .flatMap(line -> line.points.stream())
                .filter(point -> point.isDrawn() && x.has(point.x.orElseThrow().value()))
                .flatMap(point -> point.y.mean().stream())
                .toList();
    }

    /** Returns true if no x was measured, so that the intervals of y can form a band. */
    public boolean hasExactPlaces() {
        return points.stream().flatMap(point -> point.x.stream()).allMatch(at -> at.samples() == 0);
    }

    /** Returns the index after a run of sound points; after the point itself if it is not sound. */
    public int endOfStretch(int from) {
        int until = from + 1;
        while (until < points.size()
                && points.get(from).isSound()
                && points.get(until).isSound()) {
            until++;
        }
        return until;
    }

    /**
     * Returns the outline of a point's marker. It is larger if markers of later lines lie on it, so that it shows around them.
     *
     * @param place returns x and y of a drawn point, in the units of a picture
     */
    public String marker(Point point, List<Line> later, Function<Point, double[]> place) {
        double[] at = place.apply(point);
        // The thin crosses of theory hide nothing.
        long above = later.stream()
                .filter(line -> look.legend().isEmpty() && line.look.legend().isEmpty())
                .filter(line -> line.points.stream()
                        .filter(Point::isDrawn)
                        .map(place)
                        .anyMatch(other -> Math.abs(other[0] - at[0]) < HIDING && Math.abs(other[1] - at[1]) < HIDING))
                .limit(2)
                .count();
        return look.marker(1 + 0.5 * above);
    }

    /** Returns its entry in the legend. */
    String legend() {
        return look.legend().isEmpty() ? name : look.legend();
    }
}
