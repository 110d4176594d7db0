package dev.drydock.report.block;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Aligns the cells of a {@link TableText}. */
final class TextTable {
    private static final String GAP = "   ";

    private final List<List<Cell>> rows = new ArrayList<>();
    private final IntPredicate toTheRight;

    /** Creates a table with these columns aligned right, and all others left. */
    TextTable(IntPredicate toTheRight) {
        this.toTheRight = toTheRight;
    }

    /** Text of a cell, and the function that colours it after padding. */
    record Cell(String text, UnaryOperator<String> paint) {}

    void add(List<Cell> row) {
        rows.add(List.copyOf(row));
    }

    /** Renders one line for each row, without trailing blanks. */
    String render(String indent) {
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        int[] widths = IntStream.range(0, columns).map(this::width).toArray();
        List<Boolean> rights =
                IntStream.range(0, columns).mapToObj(toTheRight::test).toList();
        StringBuilder text = new StringBuilder();
        for (List<Cell> row : rows) {
            StringBuilder line = new StringBuilder();
            int blanks = indent.length();
            for (int column = 0; column < row.size(); column++) {
                Cell cell = row.get(column);
                int padding = widths[column] - length(cell.text());
                boolean right = rights.get(column);
                int before = blanks + (column == 0 ? 0 : GAP.length()) + (right ? padding : 0);
                blanks = right ? 0 : padding;
                if (cell.text().isEmpty()) {
                    blanks += before;
                } else {
                    line.append(" ".repeat(before)).append(cell.paint().apply(cell.text()));
                }
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }

    private int width(int column) {
        return rows.stream()
                .filter(row -> row.size() > 1 && column < row.size())
                .mapToInt(row -> length(row.get(column).text()))
                .max()
                .orElse(0);
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
