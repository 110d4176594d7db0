package dev.drydock.scenario.data;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/** Parses the durations and amounts of one column. */
final class Durations {
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE / 4);

    private final DataFile file;
    private final Column column;
    private final Optional<Long> unit;
    private final DecimalSign sign;
    private final String hint;

    /**
     * @param unit of plain numbers, in nanoseconds; if empty, the one in the name of the column
     * @param hint tells the user how to state the unit
     */
    Durations(Table table, Column column, Optional<Long> unit, String hint) {
        this.file = table.data();
        this.column = column;
        this.hint = hint(table, column, hint);
        this.unit = unit.or(column::unit);
        this.sign = table.sign(column);
    }

    private static String hint(Table table, Column column, String hint) {
        if (Log.duration(table).equals(Optional.of(column))) {
            return hint.replace("1ms", "1us") + " if it is Apache's %D, which counts microseconds; nginx counts 1s";
        }
        String name = column.name().isEmpty() ? "latency" : column.name();
        return hint + " if it counts milliseconds" + (table.isLog() ? "" : ", or name the column " + name + "_ms");
    }

    /** For amounts that are not times. */
    static Durations ofAmounts(Table table, Column column) {
        return new Durations(table, column, Optional.empty(), "");
    }

    /** True if the value in a row has its own unit. */
    boolean hasOwnUnit(Row row) {
        return Numeral.of(row.of(column))
                .filter(numeral -> !numeral.rest().isEmpty())
                .isPresent();
    }

    /**
     * Returns the duration in a row, in nanoseconds.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    long nanos(Row row) {
        String cell = row.of(column);
        BigDecimal nanos = exact(cell);
        if (nanos.signum() < 0) {
            throw new DataFault(
                    "a duration must not be negative: " + Cells.shown(cell), "a latency must not be negative");
        }
        if (nanos.compareTo(LARGEST) > 0) {
            throw new DataFault(
                    Cells.shown(cell) + " is too large to simulate",
                    "a latency is too large to simulate: check its unit");
        }
        return nanos.setScale(0, RoundingMode.HALF_EVEN).longValueExact();
    }

    private BigDecimal exact(String cell) {
        Numeral numeral = Numeral.of(present(cell, column)).orElseThrow(() -> noDuration(cell));
        String rest = numeral.rest();
        if (rest.isEmpty()) {
            BigDecimal value = numeral.value(sign);
            if (unit.isEmpty() && value.signum() != 0) {
                throw file.withoutUnit(new DataFault("the time " + Cells.shown(cell) + " needs a unit: " + hint, ""));
            }
            return value.multiply(BigDecimal.valueOf(unit.orElse(1L)));
        }
        Optional<Long> own = Units.of(rest);
        if (own.isPresent()) {
            return numeral.value(sign).multiply(BigDecimal.valueOf(own.get()));
        }
        return compound(cell)
                .or(() -> Moment.of(cell)
                        .filter(moment -> moment.kind() == Moment.Kind.CLOCK)
                        .map(moment -> BigDecimal.valueOf(moment.nanos())))
                .orElseThrow(() -> noDuration(cell));
    }

    private static DataFault noDuration(String cell) {
        return new DataFault(
                "expected a duration such as 12.5ms, found " + Cells.shown(cell),
                "a latency must be a number such as 12.5 or 12.5ms");
    }

    /** Returns the amount in a row, at least 0. */
    double amount(Row row) {
        return number(row, "").doubleValue();
    }

    /** Returns the amount in a row, at least 0, which may be a percentage. */
    BigDecimal share(Row row) {
        return number(row, "%");
    }

    private BigDecimal number(Row row, String sign) {
        String cell = row.of(column);
        BigDecimal value = Numeral.of(present(cell, column))
                .filter(numeral -> numeral.rest().isEmpty() || numeral.rest().equals(sign))
                .orElseThrow(() ->
                        new DataFault("expected a number, found " + Cells.shown(cell), "a count must be a number"))
                .value(this.sign);
        if (value.signum() < 0) {
            throw new DataFault("an amount must not be negative: " + Cells.shown(cell), "a count must not be negative");
        }
        return value;
    }

    static String present(String cell, Column column) {
        if (Cells.isMissing(cell)) {
            throw new DataFault(
                    column.called()
                            + (cell.isEmpty()
                                    ? " has no value here"
                                    : " must have a value here, not " + Cells.shown(cell))
                            + ": add it, or delete the line",
                    "column " + (column.index() + 1) + " must have a value: add it, or delete the line");
        }
        return cell;
    }

    /** True for a duration with several parts: {@code 1m30s}. */
    static boolean isCompound(String cell) {
        char last = cell.charAt(cell.length() - 1);
        return Character.isLetter(last) && compound(cell).isPresent();
    }

    private static Optional<BigDecimal> compound(String cell) {
        BigDecimal sum = BigDecimal.ZERO;
        long before = Long.MAX_VALUE;
        int at = 0;
        while (at < cell.length()) {
            int unitAt = at;
            while (unitAt < cell.length() && (Character.isDigit(cell.charAt(unitAt)) || cell.charAt(unitAt) == '.')) {
                unitAt++;
            }
            int end = unitAt;
            while (end < cell.length() && (Character.isLetter(cell.charAt(end)) || cell.charAt(end) == ' ')) {
                end++;
            }
            Optional<Long> unit = Units.of(cell.substring(unitAt, end).strip());
            if (unitAt == at
                    || unit.isEmpty()
                    || unit.get() >= before
                    || !cell.substring(at, unitAt).matches("\\d{1,15}(\\.\\d{1,9})?")) {
                return Optional.empty();
            }
            sum = sum.add(new BigDecimal(cell.substring(at, unitAt)).multiply(BigDecimal.valueOf(unit.get())));
            before = unit.get();
            at = end;
        }
        return at == 0 ? Optional.empty() : Optional.of(sum);
    }
}
