package dev.drydock.record;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of a scenario as a number.
 *
 * @param value in the smallest unit of its kind, as measures are stored
 */
public record Amount(double value, Kind kind) {
    private static final String DIGITS = "(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?:[eE][+-]?\\d{1,2})?";

    /** A number and its unit; a duration such as {@code 1m30s} has several. */
    private static final Pattern PART = Pattern.compile("([+-]?" + DIGITS + ") *([^\\d\\s.+-]*) *");

    /** What a number counts. The first five are the units of measures. */
    public enum Kind {
        NANOSECONDS,
        PER_SECOND,
        COUNT,
        BYTES,
        SHARE,
        BYTES_PER_SECOND
    }

    /** Parses a text such as {@code 100us}, {@code 5/s}, {@code 50%} or {@code 3}; empty if it is anything else. */
    public static Optional<Amount> parse(String text) {
        String plain = text.replaceAll("[\\u00A0\\u2007\\u2009\\u202F]", " ").strip();
        Matcher part = PART.matcher(plain);
        Amount sum = null;
        int end = 0;
        while (end < plain.length()) {
            Amount next = part.find(end) && part.start() == end ? of(part.group(1), part.group(2)) : null;
            if (next == null || (sum != null && !continues(sum, next, part.group(1)))) {
                return Optional.empty();
            }
            sum = new Amount((sum == null ? 0 : sum.value) + next.value, next.kind);
            end = part.end();
        }
        return Optional.ofNullable(sum);
    }

    /** Returns the value of a key so that it cannot be misread: for cores, {@code 500m} is {@code 0.5}, and no duration. */
    public static String unambiguous(String key, String text) {
        return key.matches("(.*\\.)?(cpu|cpuLimit|idleCpu)") && text.matches("\\d+(\\.\\d+)?m")
                ? new BigDecimal(text.replace("m", ""))
                        .movePointLeft(3)
                        .stripTrailingZeros()
                        .toPlainString()
                : text;
    }

    private static boolean continues(Amount sum, Amount next, String number) {
        return sum.kind == Kind.NANOSECONDS && next.kind == sum.kind && Character.isDigit(number.charAt(0));
    }

    /** Returns null if the unit is unknown. */
    private static Amount of(String number, String unit) {
        return UnitTable.of(unit)
                .map(table -> new Amount(table.value(new BigDecimal(number), unit), kind(table, unit)))
                .orElse(null);
    }

    private static Kind kind(UnitTable table, String unit) {
        return switch (table) {
            case DURATION -> Kind.NANOSECONDS;
            case SIZE -> Kind.BYTES;
            case BANDWIDTH -> Kind.BYTES_PER_SECOND;
            case RATE -> Kind.PER_SECOND;
            case NUMBER -> unit.isEmpty() ? Kind.COUNT : Kind.SHARE;
            case DRIFT -> Kind.SHARE;
        };
    }
}
