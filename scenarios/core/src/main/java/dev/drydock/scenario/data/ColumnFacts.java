package dev.drydock.scenario.data;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Statistics about all values of one column. */
final class ColumnFacts {
    private static final Pattern PERCENTILE =
            Pattern.compile("(?i)p\\d{1,3}(\\.\\d+)?|\\d{1,3}(th|st|nd|rd)?[ _-]?(percentile|pctl?)"
                    + "|q\\d\\.\\d+|min|max|minimum|maximum|avg|average|mean|med|median|std(dev|ev)?");

    /** A column that begins with more texts than this is not examined further. */
    private static final int ENOUGH_TEXTS = 1000;

    /** Kinds of values. */
    enum Kind {
        /** Empty, or a word for a missing value. */
        MISSING,
        /** Anything else. */
        TEXT,
        /** A number without a unit. */
        NUMBER,
        /** A number with a unit of time. */
        DURATION,
        /** A date, or a time of day. */
        MOMENT
    }

    /** A value and its position. */
    record Example(int line, String text) {}

    private final Map<Kind, Integer> kinds = new EnumMap<>(Kind.class);
    private final Map<DecimalSign, Example> signs = new EnumMap<>(DecimalSign.class);
    private final Map<DecimalSign, Example> ambiguous = new EnumMap<>(DecimalSign.class);
    /** The last value, if it was a moment: logs repeat them, and they are slow to parse. */
    private String lastMoment;

    private boolean dayFirst;
    private boolean monthFirst;
    private int percentiles;
    private int percents;
    private int startingWithDigit;
    private int counted;
    private long least;
    private long most;
    private boolean countsUp = true;
    private boolean ascends = true;

    /** Adds a value. */
    Kind add(int line, String cell) {
        if (count(Kind.TEXT) > ENOUGH_TEXTS && values() == 0) {
            return Cells.isMissing(cell) ? Kind.MISSING : Kind.TEXT;
        }
        Kind kind = cell.equals(lastMoment) ? Kind.MOMENT : kind(line, cell);
        lastMoment = kind == Kind.MOMENT ? cell : null;
        kinds.merge(kind, 1, Integer::sum);
        if (kind == Kind.TEXT) {
            startingWithDigit += Character.isDigit(cell.charAt(0)) ? 1 : 0;
        }
        if (kind == Kind.TEXT && cell.length() < 20) {
            percentiles += PERCENTILE.matcher(cell).matches() ? 1 : 0;
        }
        return kind;
    }

    private Kind kind(int line, String cell) {
        if (Cells.isMissing(cell)) {
            return Kind.MISSING;
        }
        Optional<Numeral> numeral = Numeral.of(cell);
        if (numeral.isPresent() && !numeral.get().isNone()) {
            String rest = numeral.get().rest();
            if (rest.isEmpty() || rest.equals("%")) {
                percents += rest.isEmpty() ? 0 : 1;
                number(cell, numeral.get());
                sign(line, cell, numeral.get());
                return Kind.NUMBER;
            }
            if (Units.of(rest).isPresent() || Durations.isCompound(cell)) {
                sign(line, cell, numeral.get());
                return Kind.DURATION;
            }
        }
        Optional<Moment> moment = Moment.of(cell);
        moment.filter(it -> it.kind() == Moment.Kind.DAY_OR_MONTH_FIRST).ifPresent(it -> {
            dayFirst |= it.first() > 12;
            monthFirst |= it.second() > 12;
        });
        return moment.isPresent() ? Kind.MOMENT : Kind.TEXT;
    }

    private void sign(int line, String cell, Numeral numeral) {
        numeral.sign().ifPresent(sign -> signs.computeIfAbsent(sign, each -> new Example(line, cell)));
        if (numeral.isAmbiguous()) {
            ambiguous.computeIfAbsent(numeral.mark(), each -> new Example(line, cell));
        }
    }

    /** The whole part is enough to recognise row numbers and times since 1970. */
    private void number(String cell, Numeral numeral) {
        int end = 0;
        long value = 0;
        while (end < cell.length() && end < 19 && cell.charAt(end) >= '0' && cell.charAt(end) <= '9') {
            value = value * 10 + cell.charAt(end) - '0';
            end++;
        }
        countsUp &= numeral.isWhole() && end > 0 && (counted == 0 ? value <= 1 : value == most + 1);
        ascends &= counted == 0 || value >= most;
        least = counted == 0 ? value : Math.min(least, value);
        most = counted == 0 ? value : Math.max(most, value);
        counted++;
    }

    int count(Kind kind) {
        return kinds.getOrDefault(kind, 0);
    }

    /** Number of values that are numbers, durations or moments. */
    int values() {
        return count(Kind.NUMBER) + count(Kind.DURATION) + count(Kind.MOMENT);
    }

    /** True if most values are numbers, durations or moments. */
    boolean isOfValues() {
        return values() > 0 && values() >= count(Kind.TEXT);
    }

    /** True if most texts begin with a digit, as dates in an unknown format do. */
    boolean mayBeOfValues() {
        return isOfValues() || 2 * startingWithDigit > count(Kind.TEXT);
    }

    /** True if the values number the rows from 0 or 1. */
    boolean countsRows() {
        return countsUp && counted > 1;
    }

    /** True if the texts are names of percentiles and the like, so that the values beside them are summaries. */
    boolean isOfPercentiles() {
        return percentiles > 1 && percentiles >= count(Kind.TEXT) - 1;
    }

    /** True if the values are percentages that ascend to 90 and more, like a column of percentiles. */
    boolean ascendsInPercent() {
        return percents > 1 && percents == counted && ascends && most >= 90;
    }

    /** The first value that clearly uses this decimal sign. */
    Optional<Example> with(DecimalSign sign) {
        return Optional.ofNullable(signs.get(sign));
    }

    /** The first value whose only sign may be a decimal sign or a thousands separator. */
    Optional<Example> ambiguous(DecimalSign sign) {
        return Optional.ofNullable(ambiguous.get(sign));
    }

    boolean showsDayFirst() {
        return dayFirst;
    }

    boolean showsMonthFirst() {
        return monthFirst;
    }

    /** The smallest number, without its fraction. */
    long least() {
        return least;
    }

    /** The largest number, without its fraction. */
    long most() {
        return most;
    }
}
