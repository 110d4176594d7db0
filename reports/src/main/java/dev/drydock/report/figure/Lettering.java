package dev.drydock.report.figure;

import dev.drydock.report.wording.VariantWords;
import java.util.ArrayList;
import java.util.List;

/** Measures and breaks texts without a font. Widths are generous, because an SVG is shown in the reader's font. */
public final class Lettering {
    /** Distance between two lines. */
    static final double LINE = 16;

    private Lettering() {}

    static double width(String text, int size) {
        double width = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (" .,:;!'|ijlI".indexOf(c) >= 0) {
                width += 0.31;
            } else if ("()[]/-frt".indexOf(c) >= 0) {
                width += 0.39;
            } else if ("mwMW%@=<>+−".indexOf(c) >= 0 || c > 0x2000) {
                width += 0.95;
            } else {
                width += Character.isUpperCase(c) ? 0.71 : Character.isDigit(c) ? 0.64 : 0.61;
            }
        }
        return width * size;
    }

    /** Shortens a text in the middle until it fits. */
    public static String fitted(String text, int size, double room) {
        String shown = text;
        for (int length = text.length() - 1; length > 2 && width(shown, size) > room; length--) {
            shown = VariantWords.shortened(text, length);
        }
        return shown;
    }

    /** Breaks a text into lines that fit; before a unit in brackets, if that is enough. */
    public static List<String> lines(String text, int size, double room) {
        int unit = Math.max(text.lastIndexOf(" ("), Math.max(text.indexOf(" {"), text.indexOf(" per ")));
        if (unit > 0
                && width(text, size) > room
                && Math.max(width(text.substring(0, unit), size), width(text.substring(unit), size)) <= room) {
            return List.of(text.substring(0, unit), text.substring(unit + 1));
        }
        List<String> lines = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            if (!lines.isEmpty() && width(lines.getLast() + " " + word, size) <= room) {
                lines.add(lines.removeLast() + " " + word);
            } else {
                lines.add("");
                for (String part : word.split("(?<=[a-z][-.])", -1)) {
                    boolean fits = lines.getLast().isEmpty() || width(lines.getLast() + part, size) <= room;
                    lines.add(fitted((fits ? lines.removeLast() : "") + part, size, room));
                }
            }
        }
        return lines;
    }
}
