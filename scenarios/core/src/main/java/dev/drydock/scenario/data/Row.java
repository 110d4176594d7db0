package dev.drydock.scenario.data;

/** One row of a file; its values have no surrounding spaces. */
public final class Row {
    private final int line;
    private final String[] cells;
    private String comment = "";

    Row(int line, String... cells) {
        this.line = line;
        this.cells = cells;
    }

    /** Returns this row with the comment above it, if there is one. */
    Row below(String lines) {
        if (lines != null) {
            comment = lines;
        }
        return this;
    }

    /** The last line of the comment above the row; empty if there is none. */
    String comment() {
        return comment.substring(comment.lastIndexOf('\n') + 1);
    }

    /** The line at which the row begins, from 1. */
    int line() {
        return line;
    }

    /** Number of values, including empty ones. */
    int width() {
        return cells.length;
    }

    /** Number of values up to the last non-empty one. */
    int extent() {
        int extent = cells.length;
        while (extent > 0 && cells[extent - 1].isEmpty()) {
            extent--;
        }
        return extent;
    }

    /** Number of non-empty values. */
    int filled() {
        int filled = 0;
        for (String cell : cells) {
            filled += cell.isEmpty() ? 0 : 1;
        }
        return filled;
    }

    /** The value in a column; empty if the row has none. */
    String at(int column) {
        return column < cells.length ? cells[column] : "";
    }

    /** The value in a column; empty if the row has none. */
    public String of(Column column) {
        return at(column.index());
    }

    boolean hasSameValuesAs(Row other) {
        return java.util.Arrays.equals(cells, other.cells);
    }
}
