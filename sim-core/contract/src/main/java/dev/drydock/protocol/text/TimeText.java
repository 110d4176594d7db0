package dev.drydock.protocol.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Formats times that are given in nanoseconds. Measures and their intervals are formatted by the reports. */
public final class TimeText {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final int NANO_DIGITS = 9;

    private TimeText() {}

    /** Formats a time exactly, in seconds: {@code 20 s}, {@code 0.25 s}. */
    public static String seconds(long nanos) {
        return exactSeconds(nanos) + " s";
    }

    /** Formats a time in seconds, rounded to a fixed number of decimals: {@code 20.000 s}. */
    public static String seconds(long nanos, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f s", nanos / 1e9);
    }

    /** Formats a time exactly: in milliseconds if it is a whole number of them, otherwise in nanoseconds. */
    public static String millis(long nanos) {
        return nanos % MILLISECOND == 0 ? nanos / MILLISECOND + " ms" : nanos + " ns";
    }

    /** Formats a time with three significant digits, in the unit that fits: {@code 1.20 ms}. */
    public static String rounded(double nanos) {
        double size = Math.abs(nanos);
        if (size < 1e3) {
            return String.format(Locale.ROOT, "%.0f ns", nanos);
        }
        if (size < 1e6) {
            return threeDigits(nanos / 1e3) + " µs";
        }
        return size < 1e9 ? threeDigits(nanos / 1e6) + " ms" : threeDigits(nanos / 1e9) + " s";
    }

    /** Formats a time exactly, in seconds, as the argument of a command: {@code 0.25s}. */
    public static String secondsArgument(long nanos) {
        return exactSeconds(nanos) + "s";
    }

    /** Formats a time as the argument of a command, as a whole number: {@code 2000ms}, {@code 250us}, {@code 7ns}. */
    public static String wholeArgument(long nanos) {
        return whole(nanos, "ms", "us", "ns");
    }

    /** Writes a time as scenarios do, in the first of these units of which it is a whole number, or else in the last: {@code 1500ms}. */
    public static String whole(long nanos, String... units) {
        return written(BigDecimal.valueOf(nanos), size -> nanos % size.longValue() == 0, units);
    }

    /** Writes a time as scenarios do, in the first of these units that it reaches, or else in the last: {@code 1.5s}. */
    public static String decimal(BigDecimal nanos, String... units) {
        return written(nanos, size -> nanos.compareTo(size) >= 0, units);
    }

    private static String written(BigDecimal nanos, Predicate<BigDecimal> fits, String... units) {
        String unit = Stream.of(units)
                .filter(each -> fits.test(size(each)))
                .findFirst()
                .orElse(units[units.length - 1]);
        return nanos.signum() == 0
                ? "0" + unit
                : nanos.divide(size(unit)).stripTrailingZeros().toPlainString() + unit;
    }

    private static BigDecimal size(String unit) {
        return BigDecimal.valueOf(
                switch (unit) {
                    case "ns" -> 1;
                    case "us" -> MICROSECOND;
                    case "ms" -> MILLISECOND;
                    case "s" -> 1_000 * MILLISECOND;
                    case "m" -> 60_000 * MILLISECOND;
                    default -> throw new IllegalArgumentException("a unit must be ns, us, ms, s or m, not " + unit);
                });
    }

    private static String exactSeconds(long nanos) {
        return BigDecimal.valueOf(nanos, NANO_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static String threeDigits(double value) {
        double size = Math.abs(value);
        return String.format(Locale.ROOT, size < 9.995 ? "%.2f" : size < 99.95 ? "%.1f" : "%.0f", value);
    }
}
