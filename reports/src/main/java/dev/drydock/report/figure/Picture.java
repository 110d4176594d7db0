package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Shapes on white paper, and texts on top of them. The origin is at the upper left. Lengths are in units of {@link
 * #UNIT}, so texts and lines have the same size on paper whatever the width.
 */
public final class Picture {
    /** The unit of all lengths, in points. */
    public static final double UNIT = 0.6;

    // In a dark page, lead.css replaces these three colours.
    public static final String INK = "#1b2430";
    public static final String GRID = "#e3e7eb";
    static final String PAPER = "#ffffff";

    // 8.4, 7.8 and 7.2 points.
    static final int LARGE = 14;
    static final int NORMAL = 13;
    static final int SMALL = 12;

    /** Space around everything. */
    static final double MARGIN = 3;

    private static final double MILLIMETRE = 72 / 25.4 / UNIT;

    private final String title;
    private final double millimetres;
    private final List<Shape> shapes = new ArrayList<>();
    private final List<Text> texts = new ArrayList<>();
    private double bottom = MARGIN;

    /**
     * An outline that is filled, stroked or both.
     *
     * @param path as in SVG, with only the commands M, L, H, V, m, l, h, v, c and z
     * @param fill a colour such as {@code #0072b2}; empty for none
     * @param opacity of the fill, at least 0.1
     * @param stroke a colour; empty for none
     * @param dashes lengths of dashes and gaps, with spaces between them; empty for a solid line
     */
    public record Shape(String path, String fill, double opacity, String stroke, double width, String dashes) {}

    /**
     * One line of text.
     *
     * @param anchor the share of its width that lies before x and y: 0, 0.5 or 1
     * @param upright true if it is read from below
     */
    public record Text(
            double x, double y, String text, int size, double anchor, String colour, boolean bold, boolean upright) {
        /** Returns the width that the layout has kept free for it. */
        public double room() {
            return Lettering.width(text, size) * (bold ? 1.2 : 1);
        }
    }

    Picture(String title, double millimetres) {
        this.title = title;
        this.millimetres = millimetres;
    }

    public String title() {
        return title;
    }

    public double width() {
        return millimetres * MILLIMETRE;
    }

    public double height() {
        return Math.ceil(bottom + MARGIN);
    }

    public List<Shape> shapes() {
        return Collections.unmodifiableList(shapes);
    }

    public List<Text> texts() {
        return Collections.unmodifiableList(texts);
    }

    /** Makes the picture taller, and returns the y at which the new part begins. */
    double extend(double height) {
        double top = bottom;
        bottom += height;
        return top;
    }

    /** Adds a shape, unless its path is empty. */
    void shape(CharSequence path, String fill, double opacity, String stroke, double width, String dashes) {
        if (path.length() > 0) {
            shapes.add(new Shape(path.toString(), fill, opacity, stroke, width, dashes));
        }
    }

    void fill(CharSequence path, String colour, double opacity) {
        shape(path, colour, opacity, "", 0, "");
    }

    void stroke(CharSequence path, String colour, double width) {
        shape(path, "", 1, colour, width, "");
    }

    void text(double x, double y, String text, int size, double anchor) {
        text(new Text(x, y, text, size, anchor, INK, false, false));
    }

    void text(Text text) {
        texts.add(text);
    }

    /** Returns the picture as a document whose texts are real text. */
    public String svg() {
        StringBuilder svg = new StringBuilder("<svg xmlns='http://www.w3.org/2000/svg' class='drydock' width='"
                + Paths.number(millimetres) + "mm' height='" + Paths.number(height() / MILLIMETRE)
                + "mm' viewBox='0 0 " + Paths.point(width(), height())
                + "' role='img' font-family='Helvetica, Arial, sans-serif' font-size='" + NORMAL
                + "' text-anchor='middle' stroke-linejoin='round' fill='" + INK + "'>\n<title>" + escaped(title)
                + "</title>\n<rect width='100%' height='100%' fill='" + PAPER + "'/>\n");
        for (Shape shape : shapes) {
            svg.append("<path d='" + shape.path + "'")
                    .append(attribute(true, "fill", shape.fill.isEmpty() ? "none" : shape.fill))
                    .append(attribute(shape.opacity < 1, "fill-opacity", "0." + Math.round(100 * shape.opacity)))
                    .append(attribute(!shape.stroke.isEmpty(), "stroke", shape.stroke))
                    .append(attribute(!shape.stroke.isEmpty(), "stroke-width", Paths.number(shape.width)))
                    .append(attribute(!shape.dashes.isEmpty(), "stroke-dasharray", shape.dashes))
                    .append("/>\n");
        }
        for (Text text : texts) {
            svg.append("<text x='" + Paths.number(text.x) + "' y='" + Paths.number(text.y) + "'")
                    .append(attribute(text.anchor != 0.5, "text-anchor", text.anchor == 0 ? "start" : "end"))
                    .append(attribute(text.bold, "font-weight", "bold"))
                    .append(attribute(text.size != NORMAL, "font-size", "" + text.size))
                    .append(attribute(!text.colour.equals(INK), "fill", text.colour))
                    .append(attribute(text.upright, "transform", "rotate(-90 " + Paths.point(text.x, text.y) + ")"))
                    .append(">" + escaped(text.text) + "</text>\n");
        }
        return svg.append("</svg>\n").toString();
    }

    private static String attribute(boolean needed, String name, String value) {
        return needed ? " " + name + "='" + value + "'" : "";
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
