package dev.drydock.record;

import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;

/**
 * A cell of a {@link Block.Table}.
 *
 * @param text what is shown; if it is empty, the value with its unit
 * @param value for programs that read JSON; empty if the cell is not about one number
 * @param detail what a page adds in grey, such as the name of a measure; may be empty
 * @param marked true if it must catch the eye
 * @param bars a small bar chart that a page draws beside the text; usually empty
 */
public record Cell(
        String text, OptionalDouble value, Measure.Unit unit, String detail, boolean marked, List<Bar> bars) {

    /**
     * One bar.
     *
     * @param label shown when the pointer is over it
     * @param height from 0 to 1
     */
    public record Bar(String label, double height) {
        public Bar {
            Objects.requireNonNull(label);
            height = height > 0 ? Math.min(1, height) : 0;
        }
    }

    public Cell {
        Objects.requireNonNull(text);
        Objects.requireNonNull(value);
        Objects.requireNonNull(unit);
        Objects.requireNonNull(detail);
        bars = List.copyOf(bars);
    }

    /** Returns a cell with words. */
    public static Cell of(String text) {
        return new Cell(text, OptionalDouble.empty(), Measure.Unit.COUNT, "", false, List.of());
    }

    /** Returns a cell with a quantity, which is shown as reports show all others; a dash if it is not finite. */
    public static Cell of(double value, Measure.Unit unit) {
        return Double.isFinite(value) ? new Cell("", OptionalDouble.of(value), unit, "", false, List.of()) : of("–");
    }

    /** Returns this cell with its value shown as this text. */
    public Cell shownAs(String words) {
        return new Cell(words, value, unit, detail, marked, bars);
    }

    /** Returns this cell with a detail for pages. */
    public Cell withDetail(String words) {
        return new Cell(text, value, unit, words, marked, bars);
    }

    /** Returns this cell with a small bar chart for pages. */
    public Cell withBars(List<Bar> chart) {
        return new Cell(text, value, unit, detail, marked, chart);
    }

    /** Returns this cell as one that must catch the eye. */
    public Cell withMark() {
        return new Cell(text, value, unit, detail, true, bars);
    }
}
