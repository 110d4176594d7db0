package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The row that names the columns; there may be titles above it and a row of units below.
 *
 * @param row with the names of the columns; empty if there is none
 * @param units the row of units, if there is one
 * @param firstLine the first row with values
 */
record Heading(Optional<Row> row, Optional<Row> units, int firstLine) {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /**
     * Finds the heading.
     *
     * @param named columns that the user named
     */
    static Heading of(Survey survey, List<String> named) {
        // A number may be the index of a column, and may also be among the values of any row.
        List<String> wanted =
                named.stream().filter(name -> !NUMBER.matcher(name).matches()).toList();
        List<Row> rows =
                survey.first().stream().filter(row -> !isDecoration(row)).toList();
        if (!wanted.isEmpty()) {
            for (Predicate<Row> names : List.<Predicate<Row>>of(
                    row -> wanted.stream().allMatch(name -> has(row, name)),
                    row -> wanted.stream()
                            .allMatch(name -> Column.named(name, columns(row)).size() > 0))) {
                Optional<Row> found = rows.stream().filter(names).findFirst();
                if (found.isPresent()) {
                    return below(found.get(), rows);
                }
            }
        }
        int data = 0;
        while (data < rows.size() && !isData(rows.get(data), survey)) {
            data++;
        }
        if (data == rows.size()) {
            return rows.stream()
                    .filter(row -> row.extent() > 0)
                    .findFirst()
                    .map(row -> below(row, rows))
                    .orElse(new Heading(Optional.empty(), Optional.empty(), 1));
        }
        Row first = rows.get(data);
        Optional<Row> above = names(rows.subList(0, data), first);
        boolean title = above.isEmpty() || above.get().filled() < first.filled();
        return (title ? belowDetails(rows).filter(row -> row.filled() > first.filled()) : above)
                .or(() -> above)
                .map(names -> below(names, rows))
                .or(() -> inComment(first, survey.layout()))
                .orElse(new Heading(Optional.empty(), Optional.empty(), first.line()));
    }

    /**
     * Finds the names below metadata such as {@code Date;2024-03-07}, whose rows have fewer values than there are
     * names.
     */
    private static Optional<Row> belowDetails(List<Row> rows) {
        int most = 0;
        for (Row row : rows) {
            if (row.filled() > most && most > 0 && isOfTexts(row)) {
                return Optional.of(row);
            }
            if (row.extent() > 0 && Numeral.of(row.at(0)).isPresent()) {
                return Optional.empty();
            }
            most = Math.max(most, row.filled());
        }
        return Optional.empty();
    }

    /** Finds the names in a comment above the first values: {@code # time,work}. */
    private static Optional<Heading> inComment(Row first, Layout layout) {
        List<Row> names = new ArrayList<>();
        if (!first.comment().contains("\"")) {
            layout.each(first.comment(), names::add);
        }
        return names.stream()
                .filter(row -> row.extent() == first.extent() && isOfTexts(row) && (row.extent() > 1 || hasUnit(row)))
                .findFirst()
                .map(row -> new Heading(Optional.of(row), Optional.empty(), first.line()));
    }

    private static boolean has(Row row, String name) {
        for (int i = 0; i < row.width(); i++) {
            if (row.at(i).equals(name)) {
                return true;
            }
        }
        return false;
    }

    /** The columns named in a row. */
    static List<Column> columns(Row names) {
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < names.width(); i++) {
            columns.add(new Column(i, names.at(i), Optional.empty(), new ColumnFacts()));
        }
        return columns;
    }

    /**
     * True if a row is not part of the table: a separator declaration for spreadsheets, a code fence, or a line of
     * dashes.
     */
    static boolean isDecoration(Row row) {
        String first = row.at(0);
        if (first.startsWith("```") || (row.line() == 1 && first.startsWith("sep="))) {
            return true;
        }
        boolean line = false;
        for (int i = 0; i < row.width(); i++) {
            line |= row.at(i).length() > 2;
        }
        return line && isOfDashes(row);
    }

    private static boolean isOfDashes(Row row) {
        for (int i = 0; i < row.width(); i++) {
            if (!row.at(i).chars().allMatch(c -> c == '-' || c == '=' || c == ':' || c == '+')) {
                return false;
            }
        }
        return true;
    }

    /** True if the row has no texts in columns of numbers and times, and at least one value. */
    private static boolean isData(Row row, Survey survey) {
        int values = 0;
        for (int i = 0; i < row.width(); i++) {
            if (survey.column(i).isOfValues()) {
                ColumnFacts.Kind kind = new ColumnFacts().add(row.line(), row.at(i));
                if (kind == ColumnFacts.Kind.TEXT) {
                    return false;
                }
                values += kind == ColumnFacts.Kind.MISSING ? 0 : 1;
            }
        }
        return values > 0;
    }

    /** Chooses the row with the names from those above the first values: the one with the most texts. */
    private static Optional<Row> names(List<Row> above, Row data) {
        Optional<Row> best = Optional.empty();
        boolean apart = false;
        for (Row row : above) {
            if (row.extent() == 0) {
                apart = true;
            } else if (isOfTexts(row) && (best.isEmpty() || (!isOfUnits(row) && isBetter(row, best.get(), apart)))) {
                best = Optional.of(row);
                apart = false;
            }
        }
        boolean title = apart && best.isPresent() && best.get().filled() == 1 && data.extent() > 1;
        Optional<Row> numbered = above.stream()
                .filter(row -> row.filled() > 1 && row.extent() == data.extent())
                .reduce((one, other) -> other);
        return best.filter(row -> !title && (row.filled() > 1 || numbered.isEmpty()))
                .or(() -> numbered);
    }

    /** True if a lower row is more likely to contain the names. */
    private static boolean isBetter(Row row, Row other, boolean apart) {
        return row.filled() > other.filled()
                || (row.filled() == other.filled() && (apart || hasUnit(row)) && !hasUnit(other));
    }

    private static boolean isOfTexts(Row row) {
        ColumnFacts facts = new ColumnFacts();
        for (int i = 0; i < row.width(); i++) {
            if (!row.at(i).isEmpty() && Cells.isMissing(row.at(i))) {
                return false;
            }
            facts.add(row.line(), row.at(i));
        }
        return facts.values() == 0 && row.extent() > 0;
    }

    private static boolean hasUnit(Row row) {
        for (int i = 0; i < row.width(); i++) {
            if (Units.inName(row.at(i)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static Heading below(Row names, List<Row> rows) {
        for (Row row : rows) {
            if (row.line() > names.line() && row.extent() > 0) {
                boolean units = isOfUnits(row) || (row.width() > 1 && isOfDashes(row));
                return new Heading(
                        Optional.of(names), units ? Optional.of(row) : Optional.empty(), row.line() + (units ? 1 : 0));
            }
        }
        return new Heading(Optional.of(names), Optional.empty(), names.line() + 1);
    }

    /** True if each value is a unit, or a dash for none. */
    private static boolean isOfUnits(Row row) {
        boolean any = false;
        for (int i = 0; i < row.width(); i++) {
            String cell = row.at(i);
            boolean unit = Units.alone(cell).isPresent();
            if (!unit && !cell.isEmpty() && !cell.equals("-")) {
                return false;
            }
            any |= unit;
        }
        return any;
    }
}
