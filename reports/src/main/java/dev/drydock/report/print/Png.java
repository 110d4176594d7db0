package dev.drydock.report.print;

import dev.drydock.report.figure.Picture;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes a picture as PNG, which says how wide it is on paper. */
public final class Png {
    /** Pixels across; 600 for each inch of a column. */
    private static final int WIDTH = 2_000;

    private static final double POINTS_PER_METRE = 72 / 0.0254;
    private static final byte[] EIGHT_BITS_RGB = {8, 2};
    private static final byte PER_METRE = 1;
    private static final int NO_FILTER = 0;

    private Png() {}

    public static byte[] of(Outlines outlines) {
        double scale = WIDTH / outlines.picture.width();
        BufferedImage image = new BufferedImage(
                WIDTH, (int) Math.ceil(scale * outlines.picture.height()), BufferedImage.TYPE_3BYTE_BGR);
        Graphics2D graphics = image.createGraphics();
        graphics.setBackground(Color.WHITE);
        graphics.clearRect(0, 0, image.getWidth(), image.getHeight());
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.scale(scale, scale);
        for (Outlines.Outline outline : outlines.all) {
            if (outline.fill() != null) {
                graphics.setColor(swapped(outline.fill()));
                graphics.fill(outline.shape());
            }
            if (outline.stroke() != null) {
                graphics.setColor(swapped(outline.stroke()));
                graphics.setStroke(stroke(outline));
                graphics.draw(outline.shape());
            }
        }
        graphics.dispose();
        return encoded(image, WIDTH / (outlines.picture.width() * Picture.UNIT / POINTS_PER_METRE));
    }

    /** ImageIO tries five filters on each row, which takes several times as long as all the rest of a run's figures. */
    private static byte[] encoded(BufferedImage image, double pixelsPerMetre) {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        byte[] pixels = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
        Deflater fastest = new Deflater(Deflater.BEST_SPEED);
        try (OutputStream out = new DeflaterOutputStream(rows, fastest, 1 << 16)) {
            for (int from = 0; from < pixels.length; from += 3 * WIDTH) {
                out.write(NO_FILTER);
                out.write(pixels, from, 3 * WIDTH);
            }
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        } finally {
            fastest.end();
        }
        int density = (int) Math.round(pixelsPerMetre);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(HexFormat.of().parseHex("89504e470d0a1a0a"));
        chunk(
                file,
                "IHDR",
                ByteBuffer.allocate(13)
                        .putInt(WIDTH)
                        .putInt(image.getHeight())
                        .put(EIGHT_BITS_RGB)
                        .array());
        chunk(
                file,
                "pHYs",
                ByteBuffer.allocate(9)
                        .putInt(density)
                        .putInt(density)
                        .put(PER_METRE)
                        .array());
        chunk(file, "IDAT", rows.toByteArray());
        chunk(file, "IEND", new byte[0]);
        return file.toByteArray();
    }

    private static void chunk(ByteArrayOutputStream file, String type, byte[] data) {
        ByteBuffer chunk = ByteBuffer.allocate(data.length + 12).putInt(data.length);
        chunk.put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
        CRC32 sum = new CRC32();
        sum.update(chunk.array(), 4, data.length + 4);
        file.writeBytes(chunk.putInt((int) sum.getValue()).array());
    }

    /** The image keeps blue first and PNG wants red first, so it is painted with the two swapped. */
    private static Color swapped(Color colour) {
        return new Color(colour.getBlue(), colour.getGreen(), colour.getRed(), colour.getAlpha());
    }

    private static BasicStroke stroke(Outlines.Outline outline) {
        float[] dashes = new float[outline.dashes().size()];
        for (int i = 0; i < dashes.length; i++) {
            dashes[i] = outline.dashes().get(i);
        }
        return new BasicStroke(
                outline.width(),
                BasicStroke.CAP_BUTT,
                BasicStroke.JOIN_ROUND,
                1,
                dashes.length == 0 ? null : dashes,
                0);
    }
}
