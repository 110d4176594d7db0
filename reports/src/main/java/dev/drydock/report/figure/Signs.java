package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.List;

/** Writes the signs of a chart beside their markers, clear of the axes, of other markers and of each other. */
final class Signs {
    private static final double MARKER = 5;
    private static final double CHARACTER = 10;
    private static final double HEIGHT = 12;

    /** Markers that are this close share their signs, if these are the same. */
    private static final double NEAR = 15;

    private final double left;
    private final double right;
    private final double bottom;
    private final List<Marker> markers = new ArrayList<>();

    private record Marker(double x, double y, String signs, String colour) {
        boolean sharesWith(Marker other) {
            return signs.equals(other.signs) && Math.abs(x - other.x) < NEAR && Math.abs(y - other.y) < NEAR;
        }
    }

    private record Box(double left, double top, double right, double bottom) {
        boolean overlaps(Box other) {
            return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
        }
    }

    /** Creates the signs of a chart with these edges. */
    Signs(double left, double right, double bottom) {
        this.left = left;
        this.right = right;
        this.bottom = bottom;
    }

    /** Adds a marker, whose signs may be empty. */
    void add(double x, double y, String signs, String colour) {
        markers.add(new Marker(x, y, signs, colour));
    }

    void draw(Picture picture) {
        List<Box> taken = new ArrayList<>();
        markers.forEach(at -> taken.add(new Box(at.x - MARKER, at.y - MARKER, at.x + MARKER, at.y + MARKER)));
        List<Marker> signed = new ArrayList<>();
        for (Marker marker : markers) {
            if (marker.signs.isEmpty() || signed.stream().anyMatch(marker::sharesWith)) {
                continue;
            }
            List<Box> places = places(marker);
            Box place = places.stream()
                    .filter(box -> taken.stream().noneMatch(box::overlaps))
                    .findFirst()
                    .orElse(places.getFirst());
            picture.text(new Picture.Text(
                    place.right, place.bottom - 1, marker.signs, Picture.SMALL, 1, marker.colour, true, false));
            taken.add(place);
            signed.add(marker);
        }
    }

    /** Returns the corners of a marker that lie within the chart, the upper left first. */
    private List<Box> places(Marker marker) {
        double width = CHARACTER * marker.signs.length();
        List<Box> places = new ArrayList<>();
        for (double top : List.of(marker.y - 3 - HEIGHT, marker.y + 3)) {
            for (double from : List.of(marker.x - MARKER - 1 - width, marker.x + MARKER + 1)) {
                if (from > left && from + width <= right && top + HEIGHT < bottom) {
                    places.add(new Box(from, top, from + width, top + HEIGHT));
                }
            }
        }
        return places;
    }
}
