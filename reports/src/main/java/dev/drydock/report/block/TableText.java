package dev.drydock.report.block;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fits a table into a terminal. As long as it is too wide, it leaves out spare columns, wraps columns of words, headings
 * and the names of the rows, and at last continues the table below.
 */
final class TableText {
    private static final int GAP = 3;
    private static final int SHORTEST_NAME = 24;
    private static final int NARROWEST_WRAPPED = 20;
    private static final int NARROWEST_WORDS = 16;
    private static final int NARROWEST_HEADING = 9;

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
        this.widths = IntStream.range(0, table.columns().size())
                .map(column -> Math.max(cellWidth(column), length(heading(column))))
                .toArray();
    }

    private String heading(int column) {
        return table.columns().get(column).heading();
    }

    private int cellWidth(int column) {
        return table.rows().stream()
                .flatMap(row -> ownLines(row.get(column), column))
                .mapToInt(this::length)
                .reduce(0, Math::max);
    }

    /** The name of a row may go on in indented lines; every other line break is shown as a blank. */
    private Stream<String> ownLines(Cell cell, int column) {
        String text = Cells.text(cell);
        return (column == 0 ? Stream.of(text.split("\n(?= )", -1)) : Stream.of(text)).map(style::shown);
    }

    private int length(String text) {
        String shown = style.shown(text);
        return shown.codePointCount(0, shown.length());
    }

    private List<Integer> all() {
        return IntStream.range(0, widths.length).boxed().toList();
    }

    /** Returns all columns side by side; only a last column of words is wrapped, if that makes the table fit. */
    String whole() {
        wrapLast(all(), 2 * NARROWEST_WRAPPED);
        return part(all());
    }

    /** Returns by how much the table is too wide with all columns; negative if it fits. */
    int excess() {
        return length(all()) - room;
    }

    /** Returns the number of leading columns that fit side by side once their headings are wrapped; at least two. */
    int fitting() {
        wrapHeadings(all(), NARROWEST_HEADING + GAP);
        widths[0] = Math.min(widths[0], Math.max(SHORTEST_NAME, room / 2));
        return split(all(), widths.length).getFirst().size();
    }

    String fitted() {
        List<Integer> kept = withoutSpare();
        List<String> gone = all().stream()
                .filter(column -> !kept.contains(column))
                .map(this::heading)
                .filter(heading -> !heading.isEmpty())
                .map(Words::quoted)
                .toList();
        if (gone.isEmpty() || style.isShort()) {
            return fitted(kept);
        }
        String note = "The " + ListText.of(gone, "and") + " " + CountText.form(gone.size(), "column is", "columns are")
                + " hidden because the table is too wide.";
        return fitted(kept) + indent + style.faint(TextStyle.wrap(style.shown(note), room, indent)) + "\n";
    }

    private String fitted(List<Integer> kept) {
        List<Integer> others = kept.subList(1, kept.size());
        wrapLast(kept, NARROWEST_WRAPPED);
        if (length(kept) > room && others.size() > 1 && others.stream().allMatch(this::isText)) {
            int parts = Math.ceilDiv(others.size(), Math.max(1, (room - widths[0]) / (NARROWEST_WORDS + GAP)));
            int each = Math.max(NARROWEST_WORDS, (room - widths[0]) / Math.ceilDiv(others.size(), parts) - GAP);
            others.forEach(column -> widths[column] = Math.min(widths[column], each));
        }
        for (int least = 2 * NARROWEST_HEADING; least >= NARROWEST_HEADING && length(kept) > room; least--) {
            wrapHeadings(kept, least);
        }
        int over = length(kept) - room;
        if (over > 0) {
            widths[0] = Math.min(widths[0], Math.max(widths[0] - over, Math.max(SHORTEST_NAME, room / 3)));
        }
        List<String> parts = new ArrayList<>();
        for (List<Integer> columns : split(kept)) {
            int last = columns.getLast();
            if (length(columns) > room && columns.size() > 1 && isText(last)) {
                widths[last] = Math.max(NARROWEST_WRAPPED, widths[last] - length(columns) + room);
            }
            parts.add(part(columns));
        }
        // Without an empty line, the headings would look like a row. A short screen saves it in small tables.
        return String.join(table.rows().size() > 2 || !style.isShort() ? "\n" : "", parts);
    }

    private void wrapLast(List<Integer> columns, int narrowest) {
        int over = length(columns) - room;
        int last = columns.getLast();
        if (over > 0 && isText(last) && widths[last] - over >= narrowest) {
            // A long word, such as a key, is never broken.
            int narrowed = widths[last] - over;
            widths[last] = table.rows().stream()
                    .flatMap(row -> lines(style.shown(Cells.text(row.get(last))), narrowed).stream())
                    .mapToInt(this::length)
                    .reduce(narrowed, Math::max);
        }
    }

    private void wrapHeadings(List<Integer> columns, int least) {
        for (int column : columns) {
            if (column > 0 && !isText(column)) {
                int cells = cellWidth(column);
                widths[column] = lines(heading(column), Math.max(least, cells)).stream()
                        .mapToInt(this::length)
                        .reduce(cells, Math::max);
            }
        }
    }

    /** Leaves out the narrowest spare column that is enough, otherwise as many as needed, starting with the last. */
    private List<Integer> withoutSpare() {
        List<Integer> kept = new ArrayList<>(all());
        List<Integer> spare = new ArrayList<>(kept.stream()
                .filter(column -> column > 0 && table.columns().get(column).spare())
                .toList());
        while (length(kept) > room && !spare.isEmpty()) {
            int over = length(kept) - room;
            int gone = spare.reversed().stream()
                    .filter(column -> widths[column] + GAP >= over)
                    .min(Comparator.comparingInt(column -> widths[column]))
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

    private String part(List<Integer> columns) {
        TextTable part = new TextTable(at -> !isText(columns.get(at)));
        add(part, columns, column -> new TextTable.Cell(style.shown(heading(column)), style::faint), true);
        table.rows().forEach(row -> add(part, columns, column -> cell(row.get(column), column), false));
        return part.render(indent);
    }

    /** Adds the lines of a row. Wrapped headings end on the same line; other cells begin on the same. */
    private void add(TextTable part, List<Integer> columns, IntFunction<TextTable.Cell> cells, boolean ofHeadings) {
        List<TextTable.Cell> row = columns.stream().map(cells::apply).toList();
        List<List<String>> lines = IntStream.range(0, row.size())
                .mapToObj(at ->
                        at == 0 ? name(row.get(at).text()) : lines(row.get(at).text(), widths[columns.get(at)]))
                .toList();
        int height = lines.stream().mapToInt(List::size).reduce(1, Math::max);
        for (int line = 0; line < height; line++) {
            List<TextTable.Cell> beside = new ArrayList<>();
            for (int at = 0; at < row.size(); at++) {
                List<String> own = lines.get(at);
                int which = ofHeadings ? line - height + own.size() : line;
                beside.add(new TextTable.Cell(
                        which >= 0 && which < own.size() ? own.get(which) : "",
                        row.get(at).paint()));
            }
            part.add(beside);
        }
    }

    private List<String> lines(String text, int width) {
        return length(text) <= width
                ? List.of(text)
                : TextStyle.wrap(style.shown(text), width, "").lines().toList();
    }

    /** Continues a long name on further lines; only a word that fits on none is shortened. */
    private List<String> name(String text) {
        if (text.contains("\n")) {
            return text.lines().flatMap(line -> name(line).stream()).toList();
        }
        // An ellipsis takes three characters in ASCII.
        int shortened = widths[0] - (style.unicode() ? 0 : 2);
        return length(text) <= widths[0]
                ? List.of(text)
                : TextStyle.wrap(text, widths[0] - 2, "  ")
                        .lines()
                        .map(line ->
                                length(line) > widths[0] ? style.shown(VariantWords.shortened(line, shortened)) : line)
                        .toList();
    }

    private TextTable.Cell cell(Cell cell, int column) {
        return new TextTable.Cell(
                ownLines(cell, column).collect(Collectors.joining("\n")),
                text -> Cells.status(cell)
                        .map(status -> style.of(status, text))
                        .orElse(cell.marked() ? style.bold(text) : text));
    }
}
