package dev.drydock.report.figure;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A warning about a value in a chart.
 *
 * @param sign one character, which is drawn beside the value
 * @param meaning for the legend
 */
public record Mark(String sign, String meaning) {
    /** Returns the signs of some marks as one text. */
    public static String signs(List<Mark> marks) {
        return marks.stream().map(Mark::sign).collect(Collectors.joining());
    }

    /** Explains the marks that a chart has, and the cross if it lacks a value. */
    static void explain(Picture picture, Legend legend, List<Value> values) {
        values.stream()
                .flatMap(value -> value.marks().stream())
                .distinct()
                .forEach(mark -> legend.add(
                        mark.meaning,
                        15,
                        (x, y) -> picture.text(new Picture.Text(
                                x + 6, y + 4.5, mark.sign, Picture.SMALL, 0.5, Picture.INK, true, false))));
        if (values.stream().anyMatch(value -> value.mean().isEmpty())) {
            legend.add("no value", 15, (x, y) -> picture.stroke(Paths.cross(x + 5, y), Picture.INK, 1.5));
        }
    }
}
