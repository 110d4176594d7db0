package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The rectangle of a picture that two axes span.
 *
 * @param padding between its sides and the ends of the horizontal axis, which keeps markers clear of the vertical one
 */
record Area(Scale x, Scale y, double left, double right, double top, double bottom, double padding) {
    /** Returns the x of a place on the axis, from 0 to 1. */
    double across(double place) {
        return left + padding + place * (right - left - 2 * padding);
    }

    /** Returns the y of a place on the axis, from 0 to 1. */
    double down(double place) {
        return bottom - place * (bottom - top);
    }

    /** Returns the x of a value, or of the end beyond which it lies. */
    double xOf(double value) {
        return across(Math.clamp(x.of(value), 0, 1));
    }

    /** Returns the y of a value, or of the end beyond which it lies. */
    double yOf(double value) {
        return down(Math.clamp(y.of(value), 0, 1));
    }

    /**
     * Returns the part of a path that lies inside.
     *
     * @param values pairs of x and y in their stored units
     * @param filled true for an outline, which follows the edge where it is outside; a line has a gap there
     */
    String path(List<double[]> values, boolean filled) {
        StringBuilder path = new StringBuilder();
        boolean drawing = false;
        for (int i = 1; i < values.size(); i++) {
            double[] from = {x.of(values.get(i - 1)[0]), y.of(values.get(i - 1)[1])};
            double[] to = {x.of(values.get(i)[0]), y.of(values.get(i)[1])};
            List<Double> cuts = cuts(from, to);
            for (int part = 1; part < cuts.size(); part++) {
                boolean shown = filled || isInside(along(from, to, (cuts.get(part - 1) + cuts.get(part)) / 2));
                if (shown) {
                    path.append(drawing ? "" : "M" + point(along(from, to, cuts.get(part - 1))));
                    path.append(' ').append(point(along(from, to, cuts.get(part))));
                }
                drawing = shown;
            }
        }
        return path + (filled && drawing ? "z" : "");
    }

    /** Returns the shares of a segment at which it begins, crosses an end of an axis, and ends. */
    private static List<Double> cuts(double[] from, double[] to) {
        List<Double> cuts = new ArrayList<>(List.of(0.0, 1.0));
        for (int axis = 0; axis < 2; axis++) {
            for (int end = 0; end < 2; end++) {
                if (Math.min(from[axis], to[axis]) < end - 1e-6 && Math.max(from[axis], to[axis]) > end + 1e-6) {
                    cuts.add((end - from[axis]) / (to[axis] - from[axis]));
                }
            }
        }
        Collections.sort(cuts);
        return cuts;
    }

    private static double[] along(double[] from, double[] to, double share) {
        return new double[] {from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])};
    }

    private static boolean isInside(double[] place) {
        return Math.max(Math.abs(place[0] - 0.5), Math.abs(place[1] - 0.5)) <= 0.5 + 1e-6;
    }

    private String point(double[] place) {
        return Paths.point(across(Math.clamp(place[0], 0, 1)), down(Math.clamp(place[1], 0, 1)));
    }
}
