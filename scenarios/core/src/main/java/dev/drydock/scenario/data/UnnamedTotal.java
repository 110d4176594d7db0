package dev.drydock.scenario.data;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Recognises a last row that is the sum of the others but has no label: it is set apart, and its numbers add up. */
final class UnnamedTotal {
    private static final int FEWEST_ROWS = 3;

    private final Table table;
    private final Row total;
    private final SortedMap<Integer, BigDecimal> sums = new TreeMap<>();

    private UnnamedTotal(Table table, Row total) {
        this.table = table;
        this.total = total;
    }

    /**
     * Finds the line of the total.
     *
     * @param last the last rows of the table
     */
    static Optional<Integer> line(Table table, List<Row> last) {
        if (last.size() < FEWEST_ROWS || !isApart(last)) {
            return Optional.empty();
        }
        UnnamedTotal sum = new UnnamedTotal(table, last.getLast());
        return sum.isRight() ? Optional.of(last.getLast().line()) : Optional.empty();
    }

    /** True if there is a blank line above the last row, or if only the last row lacks a value. */
    private static boolean isApart(List<Row> last) {
        Row row = last.getLast();
        List<Row> others = new ArrayList<>(last.subList(0, last.size() - 1));
        if (others.size() >= FEWEST_ROWS && row.line() - others.getLast().line() > 1) {
            return true;
        }
        for (int i = 0; i < others.getLast().width(); i++) {
            int column = i;
            if (row.at(i).isEmpty()
                    && others.stream().noneMatch(other -> other.at(column).isEmpty())) {
                return true;
            }
        }
        return false;
    }

    private boolean isRight() {
        for (Column column : table.columns()) {
            if (column.facts().isOfValues() && number(total, column).isPresent()) {
                sums.put(column.index(), BigDecimal.ZERO);
            }
        }
        if (sums.isEmpty()) {
            return false;
        }
        table.eachUnchecked(row -> {
            if (row.line() != total.line()) {
                sums.replaceAll((index, sum) ->
                        sum.add(number(row, table.columns().get(index)).orElse(BigDecimal.ZERO)));
            }
        });
        return sums.entrySet().stream().allMatch(entry -> {
            BigDecimal value =
                    number(total, table.columns().get(entry.getKey())).orElseThrow();
            return value.signum() > 0
                    && entry.getValue()
                                    .setScale(value.scale(), RoundingMode.HALF_UP)
                                    .compareTo(value)
                            == 0;
        });
    }

    private Optional<BigDecimal> number(Row row, Column column) {
        try {
            return Numeral.of(row.of(column))
                    .filter(numeral ->
                            !numeral.isNone() && Moment.of(row.of(column)).isEmpty())
                    .map(numeral -> numeral.value(table.sign(column)));
        } catch (IllegalArgumentException e) {
            // The reader of the column reports what is wrong with the value.
            return Optional.empty();
        }
    }
}
