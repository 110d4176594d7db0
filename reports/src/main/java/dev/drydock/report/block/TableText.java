package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fits a table into a terminal. As long as it is too wide, it leaves out spare columns, wraps a last column of words,
 * wraps the names of the rows, and at last continues the table below.
 */
final class TableText {
    private static final int GAP = 3;
    private static final int SHORTEST_NAME = 24;
    private static final int NARROWEST_WRAPPED = 20;

    private final Block.Table table;
    private final String indent;
    private final TextStyle style;
    private final int room;
    private final int[] widths;

    TableText(Block.Table table, String indent, TextStyle style) {
        this.table = table;
        this.indent = indent;
        this.style = style;
        this.room = style.width() - indent.length();
        this.widths =
                IntStream.range(0, table.columns().size()).map(this::width).toArray();
    }

    private int width(int column) {
        return table.rows().stream()
                .mapToInt(row -> length(Cells.text(row.get(column))))
                .reduce(length(table.columns().get(column).heading()), Math::max);
    }

    private int length(String text) {
        String shown = style.shown(text);
        return shown.codePointCount(0, shown.length());
    }

    /** Returns all columns side by side; only a last column of words is wrapped, if that makes the table fit. */
    String whole() {
        List<Integer> all = IntStream.range(0, widths.length).boxed().toList();
        return fitsWrapped(all, 2 * NARROWEST_WRAPPED)
                ? part(all).render(indent, style.width())
                : part(all).render(indent);
    }

    private boolean fitsWrapped(List<Integer> columns, int narrowest) {
        int over = length(columns) - room;
        return over > 0 && isText(columns.getLast()) && widths[columns.getLast()] - over >= narrowest;
    }

    String fitted() {
        List<Integer> kept = withoutSpare();
        String gone = IntStream.range(0, widths.length)
                .filter(column -> !kept.contains(column))
                .mapToObj(column -> table.columns().get(column).heading())
                .filter(heading -> !heading.isEmpty())
                .collect(Collectors.joining(", "));
        String note = TextStyle.wrap(style.shown("A wider terminal also shows: " + gone + "."), room, indent);
        return fitted(kept) + (gone.isEmpty() ? "" : indent + style.faint(note) + "\n");
    }

    private String fitted(List<Integer> kept) {
        if (fitsWrapped(kept, NARROWEST_WRAPPED)) {
            return part(kept).render(indent, style.width());
        }
        int over = length(kept) - room;
        if (over > 0) {
            widths[0] = Math.min(widths[0], Math.max(widths[0] - over, Math.max(SHORTEST_NAME, room / 3)));
        }
        StringBuilder text = new StringBuilder();
        for (List<Integer> columns : split(kept)) {
            boolean wraps = length(columns) > room && columns.size() > 1 && isText(columns.getLast());
            text.append(
                    wraps
                            ? part(columns).render(indent, style.width())
                            : part(columns).render(indent));
        }
        return text.toString();
    }

    /** Leaves out one spare column if that is enough, otherwise as many as needed, starting with the last. */
    private List<Integer> withoutSpare() {
        List<Integer> kept =
                new ArrayList<>(IntStream.range(0, widths.length).boxed().toList());
        List<Integer> spare = new ArrayList<>(kept.stream()
                .filter(column -> column > 0 && table.columns().get(column).spare())
                .toList());
        while (length(kept) > room && !spare.isEmpty()) {
            int over = length(kept) - room;
            int gone = spare.reversed().stream()
                    .filter(column -> widths[column] + GAP >= over)
                    .findFirst()
                    .orElse(spare.getLast());
            spare.removeIf(column -> column == gone);
            kept.removeIf(column -> column == gone);
        }
        return kept;
    }

    /** Splits the columns into as few tables as fit, of about equal size; each begins with the names of the rows. */
    private List<List<Integer>> split(List<Integer> kept) {
        int fewest = split(kept, kept.size()).size();
        List<List<Integer>> even = split(kept, Math.ceilDiv(kept.size() - 1, fewest));
        return even.size() == fewest ? even : split(kept, kept.size());
    }

    private List<List<Integer>> split(List<Integer> kept, int most) {
        List<List<Integer>> parts = new ArrayList<>();
        parts.add(new ArrayList<>(List.of(0)));
        for (int column : kept.subList(1, kept.size())) {
            List<Integer> part = parts.getLast();
            if (part.size() > 1 && (part.size() > most || length(part) + GAP + widths[column] > room)) {
                parts.add(new ArrayList<>(List.of(0)));
            }
            parts.getLast().add(column);
        }
        return parts;
    }

    private int length(List<Integer> columns) {
        return columns.stream().mapToInt(column -> widths[column] + GAP).sum() - GAP;
    }

    private boolean isText(int column) {
        return table.columns().get(column).kind() == Column.Kind.TEXT;
    }

    private TextTable part(List<Integer> columns) {
        TextTable part = new TextTable(at -> !isText(columns.get(at)));
        part.add(
                columns.stream()
                        .map(column ->
                                style.faintCell(table.columns().get(column).heading()))
                        .toList(),
                widths[0],
                style);
        table.rows()
                .forEach(row -> part.add(
                        columns.stream().map(column -> cell(row.get(column))).toList(), widths[0], style));
        return part;
    }

    private TextTable.Cell cell(Cell cell) {
        String text = style.shown(Cells.text(cell));
        return cell.marked() ? new TextTable.Cell(text, style::bold) : TextTable.Cell.of(text);
    }
}
