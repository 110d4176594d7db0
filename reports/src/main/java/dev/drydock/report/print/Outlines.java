package dev.drydock.report.print;

import dev.drydock.report.figure.Picture;
import java.awt.Color;
import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.font.GlyphVector;
import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A picture in which texts are shapes too, so that whatever shows it needs no font. */
public final class Outlines {
    private static final Pattern COMMAND = Pattern.compile("([A-Za-z])([^A-Za-z]*)");
    private static final Pattern NUMBER = Pattern.compile("-?[\\d.]+");

    /** Glyphs are taken at this size and scaled down, so that they are not fitted to pixels. */
    private static final int GLYPHS = 100;

    final Picture picture;
    final List<Outline> all = new ArrayList<>();

    /**
     * A shape that is filled, stroked or both.
     *
     * @param fill null for none
     * @param stroke null for none
     * @param dashes empty for a solid line
     */
    record Outline(Shape shape, Color fill, Color stroke, float width, List<Float> dashes) {}

    /** Takes the outlines of the letters from the machine's sans-serif font. */
    public Outlines(Picture picture) {
        this.picture = picture;
        for (Picture.Shape shape : picture.shapes()) {
            all.add(new Outline(
                    path(shape.path()),
                    colour(shape.fill(), shape.opacity()),
                    colour(shape.stroke(), 1),
                    (float) shape.width(),
                    Stream.of(shape.dashes().split(" ", -1))
                            .filter(length -> !length.isEmpty())
                            .map(Float::valueOf)
                            .toList()));
        }
        picture.texts()
                .forEach(text -> all.add(new Outline(letters(text), colour(text.colour(), 1), null, 0, List.of())));
    }

    private static Color colour(String hex, double opacity) {
        return hex.isEmpty()
                ? null
                : new Color((int) Math.round(255 * opacity) << 24 | Integer.parseInt(hex.substring(1), 16), true);
    }

    /** A font that is wider than the layout expects is condensed. */
    private static Shape letters(Picture.Text text) {
        GlyphVector glyphs = new Font(Font.SANS_SERIF, text.bold() ? Font.BOLD : Font.PLAIN, GLYPHS)
                .createGlyphVector(
                        new FontRenderContext(null, true, true), text.text().replaceAll("\\p{Cntrl}", " "));
        double width = glyphs.getLogicalBounds().getWidth();
        double scale = text.size() / (double) GLYPHS;
        AffineTransform place = AffineTransform.getTranslateInstance(text.x(), text.y());
        place.quadrantRotate(text.upright() ? -1 : 0);
        place.scale(Math.min(scale, text.room() / Math.max(1, width)), scale);
        place.translate(-text.anchor() * width, 0);
        return place.createTransformedShape(glyphs.getOutline());
    }

    static Shape path(String data) {
        Path2D path = new Path2D.Double();
        for (MatchResult command : COMMAND.matcher(data).results().toList()) {
            double[] n = NUMBER.matcher(command.group(2))
                    .results()
                    .mapToDouble(number -> Double.parseDouble(number.group()))
                    .toArray();
            Point2D at = path.getCurrentPoint() == null ? new Point2D.Double() : path.getCurrentPoint();
            double x = at.getX();
            double y = at.getY();
            switch (command.group(1)) {
                case "M" -> {
                    path.moveTo(n[0], n[1]);
                    for (int i = 2; i < n.length; i += 2) {
                        path.lineTo(n[i], n[i + 1]);
                    }
                }
                case "L" -> path.lineTo(n[0], n[1]);
                case "H" -> path.lineTo(n[0], y);
                case "V" -> path.lineTo(x, n[0]);
                case "m" -> path.moveTo(x + n[0], y + n[1]);
                case "l" -> path.lineTo(x + n[0], y + n[1]);
                case "h" -> path.lineTo(x + n[0], y);
                case "v" -> path.lineTo(x, y + n[0]);
                case "c" -> path.curveTo(x + n[0], y + n[1], x + n[2], y + n[3], x + n[4], y + n[5]);
                case "z" -> path.closePath();
                default -> throw new IllegalStateException("a picture has no command " + command.group(1));
            }
        }
        return path;
    }
}
