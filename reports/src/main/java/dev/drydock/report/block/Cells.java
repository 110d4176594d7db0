package dev.drydock.report.block;

import dev.drydock.record.Cell;
import dev.drydock.report.wording.Quantities;

/** What all renderers show for a cell. */
public final class Cells {
    private Cells() {}

    /** Returns the text of a cell, or else its value with the unit. */
    public static String text(Cell cell) {
        return cell.text().isEmpty() && cell.value().isPresent()
                ? Quantities.format(cell.value().getAsDouble(), cell.unit())
                : cell.text();
    }
}
