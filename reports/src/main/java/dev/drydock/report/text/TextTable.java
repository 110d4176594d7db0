package dev.drydock.report.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Text table with aligned columns. */
public final class TextTable {
    private static final String GAP = "   ";
    private static final int MIN_ROOM = 20;
    private static final Pattern NUMERIC = Pattern.compile("[-+> ]*[0-9][0-9.,]*( ?[%a-zA-Z/]{1,3})?|-|");

    private final List<List<Cell>> rows = new ArrayList<>();
    private final IntPredicate toTheRight;

    /** Creates a table with the first column aligned left, and all others right. */
    public TextTable() {
        this(column -> column > 0);
    }

    /** Creates a table with these columns aligned right, and all others left. */
    public TextTable(IntPredicate toTheRight) {
        this.toTheRight = toTheRight;
    }

    /** Creates a table with columns of numbers aligned right, and all others left. */
    public TextTable(String... headings) {
        toTheRight = this::isNumeric;
        add(headings);
    }

    /** Text of a cell, and the function that colours it after padding. */
    public record Cell(String text, UnaryOperator<String> paint) {
        public static Cell of(String text) {
            return new Cell(text, UnaryOperator.identity());
        }
    }

    public void add(List<Cell> row) {
        rows.add(List.copyOf(row));
    }

    public void add(String... row) {
        rows.add(Arrays.stream(row).map(Cell::of).toList());
    }

    /**
     * Drops columns until lines fit: a single column if one is wide enough, otherwise starting with the last.
     *
     * @param spare the columns that may be dropped, in table order
     */
    public void fit(int longest, List<Integer> spare) {
        int over = length() - longest;
        if (over <= 0 || spare.isEmpty()) {
            return;
        }
        int gone = spare.stream()
                .filter(column -> width(column) + GAP.length() >= over)
                .findFirst()
                .orElse(spare.getLast());
        rows.replaceAll(row -> IntStream.range(0, row.size())
                .filter(column -> column != gone)
                .mapToObj(row::get)
                .toList());
        fit(longest, spare.stream().filter(column -> column < gone).toList());
    }

    /** Length of a line with every column. */
    public int length() {
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, columns).map(this::width).sum() + GAP.length() * Math.max(0, columns - 1);
    }

    /** Renders the table with lines of limited width; the text in the last column is wrapped. */
    public String render(String indent, int width) {
        int last = rows.getFirst().size() - 1;
        int room = Math.max(MIN_ROOM, width - indent.length() - length() + width(last));
        TextTable fitting = new TextTable(toTheRight);
        for (List<Cell> row : rows) {
            List<Cell> begin = row;
            for (String line : TextStyle.wrap(row.get(last).text(), room, "").split("\n", -1)) {
                List<Cell> part = new ArrayList<>(begin);
                part.set(last, Cell.of(line));
                fitting.add(part);
                begin = new ArrayList<>(Collections.nCopies(last + 1, Cell.of("")));
            }
        }
        return fitting.render(indent);
    }

    public String render() {
        return render("");
    }

    /** Renders one line for each row, without trailing blanks. */
    public String render(String indent) {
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

    private boolean isNumeric(int column) {
        return rows.stream()
                .skip(1)
                .filter(row -> column < row.size())
                .allMatch(row -> NUMERIC.matcher(row.get(column).text()).matches());
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
