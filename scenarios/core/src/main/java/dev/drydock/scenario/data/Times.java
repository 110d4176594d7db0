package dev.drydock.scenario.data;

import dev.drydock.scenario.data.ColumnFacts.Kind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/**
 * Parses a column of times: dates with times, times of day, durations, or numbers. The results are nanoseconds since an
 * origin that is the same for the whole column.
 */
final class Times {
    private static final long SECOND = 1_000_000_000L;
    static final long YEAR_2010 = 1_262_304_000L;
    private static final long YEAR_2040 = 2_208_988_800L;
    private static final long MONTH = 31 * 86_400L;
    private static final List<String> UNITS = List.of("1s", "1ms", "1us", "1ns");

    private final Column column;
    private final Optional<Long> unit;
    private final DecimalSign sign;
    private final Durations durations;
    private String lastCell = "";
    private long lastNanos;

    /**
     * @param unit of plain numbers, in nanoseconds; if empty, the one in the name of the column, or the one that the
     *     size of the numbers implies for times since 1970
     */
    Times(Table table, Column column, Optional<Long> unit) {
        this.column = column;
        this.unit = unit.or(column::unit).or(() -> sinceEpoch(column.facts()));
        this.sign = table.sign(column);
        this.durations = new Durations(table, column, this.unit, "add 'unit: 1ms' beside 'file:'");
    }

    /** The unit in which all numbers are times within a few weeks between 2010 and 2040. */
    private static Optional<Long> sinceEpoch(ColumnFacts facts) {
        for (long scale = 1; scale <= SECOND; scale *= 1000) {
            if (facts.count(Kind.NUMBER) > 0
                    && facts.least() >= YEAR_2010 * scale
                    && facts.most() <= YEAR_2040 * scale
                    && facts.most() - facts.least() <= MONTH * scale) {
                return Optional.of(SECOND / scale);
            }
        }
        return Optional.empty();
    }

    /** True if a column has times since 1970, in its own unit if it names one. */
    static boolean areSinceEpoch(Column column) {
        return sinceEpoch(column.facts())
                .filter(unit -> unit.equals(column.unit().orElse(unit)))
                .isPresent();
    }

    /** True if the origin is arbitrary, so that only differences between times are meaningful. */
    boolean areDates() {
        return column.facts().count(Kind.MOMENT) > 0
                || sinceEpoch(column.facts()).isPresent();
    }

    /** True if a row has a date without a time. */
    boolean isDay(Row row) {
        return column.facts().count(Kind.MOMENT) > 0 && Moment.isDay(row.of(column));
    }

    /** True for times of day without a date, which start again at midnight. */
    boolean areClocks(Row row) {
        return Moment.of(row.of(column))
                .filter(moment -> moment.kind() == Moment.Kind.CLOCK)
                .isPresent();
    }

    /**
     * Returns the time in a row.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    long nanos(Row row) {
        String cell = Durations.present(row.of(column), column);
        if (!cell.equals(lastCell)) {
            lastNanos = parsed(cell, row);
            lastCell = cell;
        }
        return lastNanos;
    }

    private long parsed(String cell, Row row) {
        Optional<Numeral> number = Numeral.of(cell)
                .filter(numeral -> !numeral.isNone() && numeral.rest().isEmpty());
        if (number.isPresent()) {
            return ofNumber(cell, number.get());
        }
        Optional<Moment> moment = Moment.of(cell);
        return moment.isPresent() ? ofMoment(cell, moment.get()) : ofDuration(cell, row);
    }

    private long ofDuration(String cell, Row row) {
        if (Numeral.of(cell).isEmpty() || column.facts().count(Kind.MOMENT) > 0 || cell.matches(".*\\d[:/-].*")) {
            throw new DataFault(
                    "expected a time such as 2024-03-07 09:15:00.25 or 12.5ms, found " + Cells.shown(cell),
                    "a timestamp must look like 2024-03-07 09:15:00.25");
        }
        return durations.nanos(row);
    }

    private long ofNumber(String cell, Numeral numeral) {
        BigDecimal value = numeral.value(sign);
        if (value.scale() < 0 && value.compareTo(BigDecimal.valueOf(YEAR_2010)) > 0) {
            throw new DataFault(
                    Cells.shown(cell) + " was rounded, probably by a spreadsheet, which shortens large"
                            + " numbers: format the column to show all digits, and save it again",
                    "a timestamp was rounded, probably by a spreadsheet: save all its digits");
        }
        if (unit.isEmpty()
                && column.facts().least() > YEAR_2010
                && column.facts().most() > 100 * column.facts().least()) {
            throw new DataFault(
                    "the times of " + column.called()
                            + " must have one unit, but some are a thousand times as large as others: convert them, or use one file",
                    "all timestamps must have the same unit");
        }
        if (unit.isEmpty() && value.signum() != 0) {
            throw new DataFault(
                    "the time " + Cells.shown(cell) + " needs a unit: " + hint(cell),
                    "a timestamp must look like 2024-03-07 09:15:00.25, or have a unit");
        }
        BigDecimal nanos = value.multiply(BigDecimal.valueOf(unit.orElse(1L)));
        if (nanos.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE / 4)) > 0) {
            throw new DataFault(
                    "the time " + Cells.shown(cell) + " is too large for its unit"
                            + sinceEpoch(column.facts())
                                    .map(right ->
                                            ": it looks like a time since 1970, so set 'unit: " + called(right) + "'")
                                    .orElse(""),
                    "a timestamp is too large for its unit");
        }
        return nanos.setScale(0, RoundingMode.HALF_EVEN).longValueExact();
    }

    private static String hint(String cell) {
        if (cell.matches("(19|20)\\d{12}")) {
            return "if it is a date, write it as 2024-03-07 09:15:00";
        }
        return cell.matches("[234]\\d{4}[.,]\\d+")
                ? "add 'unit: 24h' beside 'file:' if it counts days, as spreadsheets do"
                : "add 'unit: 1s' beside 'file:' if it counts seconds";
    }

    private static String called(long nanos) {
        return UNITS.get((int) Math.round(FastMath.log10((double) SECOND / nanos) / 3));
    }

    private long ofMoment(String cell, Moment moment) {
        ColumnFacts facts = column.facts();
        if (moment.kind() == Moment.Kind.DAY_OR_MONTH_FIRST && facts.showsDayFirst() == facts.showsMonthFirst()) {
            throw new DataFault(
                    "the date " + Cells.shown(cell) + " is ambiguous (day or month first): write it as"
                            + " year, month, day, such as 2024-03-07 09:15:00",
                    "the date is ambiguous (day or month first): write it like 2024-03-07");
        }
        try {
            return moment.sinceEpoch(facts.showsDayFirst());
        } catch (DateTimeException e) {
            throw new DataFault(
                    "the date " + Cells.shown(cell) + " does not exist", "the date does not exist: correct it");
        }
    }
}
