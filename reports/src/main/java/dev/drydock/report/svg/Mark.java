package dev.drydock.report.svg;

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
    static String signs(List<Mark> marks) {
        return marks.stream().map(Mark::sign).collect(Collectors.joining());
    }

    /** Explains the marks that a chart has, and the cross if it lacks a value. */
    static void explain(Svg svg, List<Value> values, String appearance) {
        svg.endLine();
        List<Mark> marks = values.stream()
                .flatMap(value -> value.marks().stream())
                .distinct()
                .toList();
        if (!marks.isEmpty()) {
            svg.entry(appearance, 0, Svg.SMALL);
        }
        for (Mark mark : marks) {
            double x = svg.entry(mark.meaning, 15, Svg.SMALL);
            svg.text(x + 6, svg.entryMiddle() + 4, mark.sign, "font-weight='bold'");
        }
        if (values.stream().anyMatch(value -> value.mean().isEmpty())) {
            double x = svg.entry("no value", 15, Svg.SMALL);
            svg.stroke(Svg.cross(x + 5, svg.entryMiddle()), Svg.INK, 1.5);
        }
    }
}
