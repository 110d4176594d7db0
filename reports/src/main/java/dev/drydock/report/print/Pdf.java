package dev.drydock.report.print;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;

import dev.drydock.report.figure.Picture;
import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;

/** Writes a picture as a PDF of one page that has nothing but paths: no font, and no date. */
public final class Pdf {
    /** Coordinates are whole numbers of this many parts of a picture's unit. */
    private static final int PARTS = 100;

    private final StringBuilder page = new StringBuilder();
    private final SortedSet<Integer> opacities = new TreeSet<>();

    private Pdf() {}

    public static byte[] of(Outlines outlines) {
        Picture picture = outlines.picture;
        double width = picture.width() * Picture.UNIT;
        double height = picture.height() * Picture.UNIT;
        Pdf pdf = new Pdf();
        pdf.page.append(String.format(
                Locale.ROOT, "%.3f 0 0 %.3f 0 %.3f cm 1 j\n", Picture.UNIT / PARTS, -Picture.UNIT / PARTS, height));
        outlines.all.forEach(pdf::add);
        String states = pdf.opacities.stream()
                .map(alpha -> String.format(Locale.ROOT, "/A%d << /ca %.3f >>", alpha, alpha / 255.0))
                .collect(Collectors.joining(" "));
        String stream = deflated(pdf.page.toString());
        return file(List.of(
                "<< /Type /Catalog /Pages 2 0 R >>",
                "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
                String.format(
                        Locale.ROOT,
                        "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 %.3f %.3f] /Contents 4 0 R"
                                + " /Resources << /ExtGState << %s >> >> >>",
                        width,
                        height,
                        states),
                "<< /Length " + stream.length() + " /Filter /FlateDecode >>\nstream\n" + stream + "\nendstream",
                "<< /Producer (Drydock) /Title <"
                        + HexFormat.of().formatHex(picture.title().getBytes(UTF_16)) + "> >>"));
    }

    private void add(Outlines.Outline outline) {
        if (outline.shape().getPathIterator(null).isDone()) {
            return;
        }
        if (outline.fill() != null) {
            opacities.add(outline.fill().getAlpha());
            page.append("/A" + outline.fill().getAlpha() + " gs " + colour(outline.fill()) + " rg\n");
        }
        if (outline.stroke() != null) {
            page.append(colour(outline.stroke()) + " RG ");
            numbers(outline.width()).append("w [");
            outline.dashes().forEach(length -> numbers(length));
            page.append("] 0 d\n");
        }
        path(outline.shape());
        page.append(outline.stroke() == null ? "f\n" : outline.fill() == null ? "S\n" : "B\n");
    }

    private static String colour(Color colour) {
        return String.format(
                Locale.ROOT,
                "%.3f %.3f %.3f",
                colour.getRed() / 255.0,
                colour.getGreen() / 255.0,
                colour.getBlue() / 255.0);
    }

    private void path(Shape shape) {
        double[] p = new double[6];
        double x = 0;
        double y = 0;
        for (PathIterator steps = shape.getPathIterator(null); !steps.isDone(); steps.next()) {
            int step = steps.currentSegment(p);
            switch (step) {
                case PathIterator.SEG_MOVETO -> numbers(p[0], p[1]).append("m\n");
                case PathIterator.SEG_LINETO -> numbers(p[0], p[1]).append("l\n");
                // PDF has only cubic curves.
                case PathIterator.SEG_QUADTO ->
                    numbers(
                                    (x + 2 * p[0]) / 3,
                                    (y + 2 * p[1]) / 3,
                                    (p[2] + 2 * p[0]) / 3,
                                    (p[3] + 2 * p[1]) / 3,
                                    p[2],
                                    p[3])
                            .append("c\n");
                case PathIterator.SEG_CUBICTO -> numbers(p).append("c\n");
                default -> page.append("h\n");
            }
            int last = step == PathIterator.SEG_QUADTO ? 2 : step == PathIterator.SEG_CUBICTO ? 4 : 0;
            x = p[last];
            y = p[last + 1];
        }
    }

    private StringBuilder numbers(double... lengths) {
        for (double length : lengths) {
            page.append(Math.round(length * PARTS)).append(' ');
        }
        return page;
    }

    /** Returns bytes as a text with one character for each. */
    private static String deflated(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(text.getBytes(ISO_8859_1));
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
        return bytes.toString(ISO_8859_1);
    }

    /** The first object is the catalogue, and the last describes the document. */
    private static byte[] file(List<String> objects) {
        // Bytes above 127 in the second line mark the file as binary.
        StringBuilder file = new StringBuilder("%PDF-1.4\n%Drydock \u00e2\u00e3\u00cf\u00d3\n");
        int size = objects.size() + 1;
        StringBuilder index = new StringBuilder("xref\n0 " + size + "\n0000000000 65535 f \n");
        for (int i = 0; i < objects.size(); i++) {
            index.append(String.format(Locale.ROOT, "%010d 00000 n \n", file.length()));
            file.append((i + 1) + " 0 obj\n" + objects.get(i) + "\nendobj\n");
        }
        return (file + index.toString() + "trailer\n<< /Size " + size + " /Root 1 0 R /Info " + objects.size()
                        + " 0 R >>\nstartxref\n" + file.length() + "\n%%EOF\n")
                .getBytes(ISO_8859_1);
    }
}
