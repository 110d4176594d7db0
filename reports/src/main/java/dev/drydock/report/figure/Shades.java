package dev.drydock.report.figure;

import java.util.List;

/** The colours of heat maps, and the bar that explains them. */
record Shades(Scale colour) {

    static final int COUNT = 32;
    private static final double BAR = 10;
    private static final double GAP = 8;

    /** From light to dark, so that the order is kept in black and white. */
    private static final int[][] RAMP = {{252, 246, 200}, {160, 214, 170}, {62, 166, 186}, {34, 96, 164}, {22, 34, 88}};

    /** Returns the shade of a value, from 0. */
    int of(double value) {
        return Math.clamp((long) (COUNT * colour.of(value)), 0, COUNT - 1);
    }

    /** Returns the right edge of a map, which leaves room for a bar of this length. */
    double right(Picture picture, double left, double length) {
        return Math.max(left + 40, picture.width() - Axes.width(picture, colour, length) - BAR - GAP);
    }

    /** Draws the bar beside the right edge of a map. */
    void bar(Picture picture, double edge, double top, double length) {
        double left = edge + GAP;
        for (int shade = 0; shade < COUNT; shade++) {
            fill(picture, Paths.box(left, top + length - (shade + 1) * length / COUNT, BAR, length / COUNT), shade);
        }
        StringBuilder frame = new StringBuilder(Paths.box(left, top, BAR, length));
        List<Double> ticks = Ticks.of(colour, length, false);
        List<String> labels = Ticks.labels(colour, ticks);
        for (int i = 0; i < ticks.size(); i++) {
            double at = top + length - length * colour.ofTick(ticks.get(i));
            frame.append(Paths.segment(left + BAR, at, left + BAR + 4, at));
            picture.text(left + BAR + 6, at + 4.5, labels.get(i), Picture.NORMAL, 0);
        }
        picture.stroke(frame, Picture.INK, 1);
        Axes.upright(
                picture, colour.title(), picture.width() - Axes.titleWidth(colour.title(), length), top, top + length);
    }

    /** The outline closes the hairlines that viewers leave between neighbours. */
    static void fill(Picture picture, CharSequence boxes, int shade) {
        double place = shade * (RAMP.length - 1.0) / (COUNT - 1);
        int below = Math.min(RAMP.length - 2, (int) place);
        StringBuilder hex = new StringBuilder("#");
        for (int i = 0; i < 3; i++) {
            long level = Math.round(RAMP[below][i] + (place - below) * (RAMP[below + 1][i] - RAMP[below][i]));
            hex.append(Long.toHexString(0x100 + level).substring(1));
        }
        picture.shape(boxes, hex.toString(), 1, hex.toString(), 0.5, "");
    }
}
