package dev.drydock.report.figure;

import java.util.List;
import java.util.regex.Pattern;

/**
 * How a line is drawn.
 *
 * @param marker an outline around the current point
 * @param legend what the legend calls all lines with this look; empty if each has an entry of its own
 */
public record Look(String colour, String dashes, String marker, double width, String legend) {
    // The palette of Okabe and Ito, which colour-blind readers can tell apart.
    public static final String BLUE = "#0072b2";
    public static final String VERMILION = "#d55e00";
    public static final String GREEN = "#009e73";
    public static final String PURPLE = "#cc79a7";
    public static final String ORANGE = "#e69f00";
    public static final String SKY = "#56b4e9";
    public static final String GREY = "#8a939e";

    private static final Pattern NUMBER = Pattern.compile("\\d*\\.?\\d+");

    private static final String PLUS = "m-.5-6h1v5.5h5.5v1h-5.5v5.5h-1v-5.5h-5.5v-1h5.5z";

    /** Values that queueing theory knows exactly. */
    public static final Look EXACT = new Look(Picture.INK, "", PLUS, 1, "Exact theory");

    /** Values that hold only in a limit, such as that of many servers. */
    public static final Look LIMIT = new Look(Picture.INK, "2 2", PLUS, 1, "Theory, in the limit");

    /** Vermilion is left out, because it means a fault or a failure. The page's charts have the same order. */
    private static final List<String> COLOURS = List.of(BLUE, ORANGE, GREEN, PURPLE, SKY, GREY, "#8465c9", Picture.INK);

    private static final List<String> DASHES =
            List.of("", "7 3", "2 2.5", "8 2.5 2 2.5", "4 2.5", "12 3", "6 2 2 2 2 2", "2 5");
    private static final List<String> MARKERS = List.of(
            "m-4 0c0 5.3 8 5.3 8 0c0-5.3-8-5.3-8 0z",
            "m-3.5-3.5h7v7h-7z",
            "m0-5l4.5 8h-9z",
            "m0-5l5 5l-5 5l-5-5z",
            "m0 5l4.5-8h-9z",
            "m5 0l-8 4.5v-9z",
            "m-5 0l8 4.5v-9z",
            "m-4-4h8l-8 8h8z");

    /** Returns the look of a chart's line. The first 64 differ in dashes or marker, and so in black and white too. */
    public static Look of(int index) {
        int count = COLOURS.size();
        int round = index / count;
        return new Look(
                COLOURS.get(index % count),
                DASHES.get((index + 3 * round) % count),
                MARKERS.get((index + 2 * round) % count),
                1.8,
                "");
    }

    /** Returns the marker's outline, enlarged by a factor. */
    String marker(double factor) {
        return factor == 1
                ? marker
                : NUMBER.matcher(marker)
                        .replaceAll(number -> "" + Math.round(10 * factor * Double.parseDouble(number.group())) / 10.0);
    }

    /** Returns a look without a marker. */
    public static Look plain(String colour, String dashes, double width) {
        return new Look(colour, dashes, "", width, "");
    }
}
