package dev.drydock.report.figure;

/** Writes the parts of a shape's path. */
final class Paths {
    private Paths() {}

    /** Returns a coordinate with one decimal at most. */
    static String number(double value) {
        long tenths = Math.round(Math.abs(value) * 10);
        return (value < 0 && tenths > 0 ? "-" : "") + tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10);
    }

    static String point(double x, double y) {
        return number(x) + " " + number(y);
    }

    static String segment(double x1, double y1, double x2, double y2) {
        return "M" + point(x1, y1) + "L" + point(x2, y2);
    }

    static String box(double x, double y, double width, double height) {
        return "M" + point(x, y) + "H" + number(x + width) + "V" + number(y + height) + "H" + number(x) + "z";
    }

    /** Returns diagonal lines that fill a box. */
    static String hatching(double x, double y, double width, double height, double gap) {
        StringBuilder lines = new StringBuilder();
        for (double at = gap / 2; at < width + height; at += gap) {
            double across = Math.min(at, width);
            double down = Math.min(at, height);
            lines.append(segment(x + across, y + at - across, x + at - down, y + down));
        }
        return lines.toString();
    }

    static String cross(double x, double y) {
        return "M" + point(x - 4, y - 4) + "l8 8m0-8l-8 8";
    }
}
