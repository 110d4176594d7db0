package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** One column of a table. */
public final class Column {
    private static final Pattern UNIT = Pattern.compile("(?<=\\w)(\\s*[(\\[].*|[\\s_,-]+[A-Za-z\u03BC]+)$");

    private static final Set<String> NUMBERS_OF_ROWS = Set.of("", "id", "index", "no", "nr", "row", "line", "unnamed0");

    private final int index;
    private final String name;
    private final Optional<Long> unit;
    private final ColumnFacts facts;

    /**
     * @param index from 0
     * @param name empty if the file gives none
     * @param unit stated in the heading, in nanoseconds
     * @param facts statistics about the values
     */
    Column(int index, String name, Optional<Long> unit, ColumnFacts facts) {
        this.index = index;
        this.name = name;
        this.unit = unit;
        this.facts = facts;
    }

    int index() {
        return index;
    }

    /** Empty if the file gives none. */
    public String name() {
        return name;
    }

    Optional<Long> unit() {
        return unit;
    }

    ColumnFacts facts() {
        return facts;
    }

    /** True if the column numbers the rows, like the index that pandas and databases put in front of a table. */
    boolean numbersRows() {
        return facts.countsRows() && NUMBERS_OF_ROWS.contains(Cells.key(name));
    }

    /** The name, or the number from 1 if there is none; for messages. */
    public String called() {
        return name.isEmpty() ? "column " + (index + 1) : Cells.plain(name);
    }

    /** The name as written in a scenario file, quoted if necessary. */
    String inScenario() {
        return called().matches("[\\w.]+") ? called() : "'" + called().replace("'", "''") + "'";
    }

    /**
     * Finds the columns that a user may mean by a name: exact matches, or else matches that ignore case and
     * punctuation, or else also the unit.
     */
    static List<Column> named(String name, List<Column> columns) {
        String key = Cells.key(name);
        for (Predicate<Column> same : List.<Predicate<Column>>of(
                column -> column.name.equals(name.strip()),
                column -> !key.isEmpty() && Cells.key(column.name).equals(key),
                column -> !key.isEmpty() && Cells.key(column.nameWithoutUnit()).equals(key))) {
            List<Column> found = columns.stream().filter(same).toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private String nameWithoutUnit() {
        return Units.inName(name).isPresent() ? UNIT.matcher(name).replaceFirst("") : name;
    }
}
