package dev.drydock.report.svg;

import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.VariantWords;

/** An SVG document that is being written: shapes and texts above, legend and captions below them. */
final class Svg {
    static final int WIDTH = 640;

    // In a dark page, sweep.css replaces these four colours.
    static final String INK = "#1b2430";
    static final String QUIET = "#5b6673";
    static final String GRID = "#e3e7eb";
    static final String PAPER = "#ffffff";

    static final int LARGE = 14;
    static final int NORMAL = 13;
    static final int SMALL = 11;

    private static final int MARGIN = 12;

    /** Width of an average character, as a fraction of the font's size; generous, because the font is the reader's. */
    private static final double CHARACTER = 0.56;

    private final StringBuilder body = new StringBuilder();
    private double bottom;
    private double legendEnd = WIDTH;

    /** Starts a document whose legend begins at this height. */
    Svg(double bottom) {
        this.bottom = bottom;
    }

    static double width(String text, int size) {
        return CHARACTER * size * text.length();
    }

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

    static String cross(double x, double y) {
        return "M" + point(x - 4, y - 4) + "l8 8m0-8l-8 8";
    }

    /** Adds markup, which must not contain texts of users. */
    void markup(String markup) {
        body.append(markup).append('\n');
    }

    /** Adds a path, unless it is empty. */
    void path(CharSequence data, String attributes) {
        if (data.length() > 0) {
            markup("<path d='" + data + "' " + attributes + "/>");
        }
    }

    void stroke(CharSequence data, String colour, double width) {
        path(data, "fill='none' stroke='" + colour + "' stroke-width='" + number(width) + "'");
    }

    /** Adds a centred text, or one with the given attributes. */
    void text(double x, double y, String text, String attributes) {
        markup("<text x='" + number(x) + "' y='" + number(y) + "'" + (attributes.isEmpty() ? "" : " " + attributes)
                + ">" + escaped(text) + "</text>");
    }

    /** Adds the title of an axis, centred at a point, and smaller if it is longer than its room. */
    void title(double x, double y, String text, double room, boolean upright) {
        int size = width(text, LARGE) <= room ? LARGE : SMALL;
        text(
                x,
                y,
                VariantWords.shortened(text, (int) (room / (CHARACTER * size))),
                "font-size='" + size + "'" + (upright ? " transform='rotate(-90 " + point(x, y) + ")'" : ""));
    }

    /** Adds an entry to the legend, with room before it for a sample, and returns the x of that room. */
    double entry(String label, double sampleWidth, int size) {
        String shown = VariantWords.shortened(label, (int) ((WIDTH - 2 * MARGIN - sampleWidth) / (CHARACTER * size)));
        double width = sampleWidth + width(shown, size);
        if (legendEnd + width > WIDTH - MARGIN) {
            legendEnd = MARGIN;
            bottom += 19;
        }
        double x = legendEnd;
        text(x + sampleWidth, bottom, shown, "text-anchor='start' font-size='" + size + "'");
        legendEnd += width + 16;
        return x;
    }

    /** Returns the y of the middle of the last entry. */
    double entryMiddle() {
        return bottom - 4;
    }

    /** Lets the next entry begin a line. */
    void endLine() {
        legendEnd = WIDTH;
    }

    /** Returns the document, with a caption at its end. */
    String finish(String title, String caption) {
        bottom += 4;
        for (String line : TextStyle.wrap(caption, (int) ((WIDTH - 2 * MARGIN) / (0.52 * SMALL)), "")
                .lines()
                .toList()) {
            bottom += SMALL + 4;
            text(MARGIN, bottom, line, "text-anchor='start' font-size='" + SMALL + "' fill='" + QUIET + "'");
        }
        String height = number(bottom + MARGIN);
        return "<svg xmlns='http://www.w3.org/2000/svg' width='" + WIDTH + "' height='" + height + "' viewBox='0 0 "
                + WIDTH + " " + height + "' role='img' font-family='Helvetica, Arial, sans-serif' font-size='" + NORMAL
                + "' text-anchor='middle' fill='" + INK + "'>\n<title>" + escaped(title)
                + "</title>\n<rect width='100%' height='100%' fill='" + PAPER + "'/>\n" + body + "</svg>\n";
    }

    /** Also replaces the characters that XML does not allow. */
    private static String escaped(String text) {
        StringBuilder safe = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                default -> safe.append(c < ' ' || c >= 0xfffe ? ' ' : c);
            }
        }
        return safe.toString();
    }
}
