package dev.drydock.report.block;

import dev.drydock.record.Cell;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import java.util.Locale;

/** What all renderers show for a cell. */
public final class Cells {
    private static final double SMALL = 0.001;

    private Cells() {}

    /** Returns the text of a cell, or else its value with the unit. */
    public static String text(Cell cell) {
        if (!cell.text().isEmpty() || cell.value().isEmpty()) {
            return cell.text();
        }
        double value = cell.value().getAsDouble();
        // Reports show at most four decimals, in which these would be 0.
        return cell.unit() == Measure.Unit.COUNT && value != 0 && Math.abs(value) < SMALL
                ? String.format(Locale.ROOT, "%.2e", value)
                : Quantities.format(value, cell.unit());
    }
}
