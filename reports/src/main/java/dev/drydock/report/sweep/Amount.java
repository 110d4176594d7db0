package dev.drydock.report.sweep;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A swept value as a number.
 *
 * @param value in the smallest unit of its kind, as measures are stored
 */
public record Amount(double value, Kind kind) {
    private static final String DIGITS = "(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?:[eE][+-]?\\d{1,2})?";

    /** A number and its unit; a duration such as {@code 1m30s} has several. */
    private static final Pattern PART = Pattern.compile("([+-]?" + DIGITS + ") *([^\\d\\s.+-]*) *");

    private static final Map<String, Amount> UNITS = units();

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
            Amount unit = part.find(end) && part.start() == end ? UNITS.get(part.group(2)) : null;
            if (unit == null || (sum != null && !continues(sum, unit, part.group(1)))) {
                return Optional.empty();
            }
            sum = new Amount((sum == null ? 0 : sum.value) + times(part.group(1), part.group(2)), unit.kind);
            end = part.end();
        }
        return Optional.ofNullable(sum);
    }

    private static boolean continues(Amount sum, Amount unit, String number) {
        return sum.kind == Kind.NANOSECONDS && unit.kind == sum.kind && Character.isDigit(number.charAt(0));
    }

    /** Multiplies in decimal, so that 7% is 0.07 and not 0.07000000000000001. */
    private static double times(String number, String unit) {
        return switch (unit) {
            case "/m" -> Double.parseDouble(number) / 60;
            case "/h" -> Double.parseDouble(number) / 3_600;
            default ->
                new BigDecimal(number)
                        .multiply(BigDecimal.valueOf(UNITS.get(unit).value))
                        .doubleValue();
        };
    }

    private static Map<String, Amount> units() {
        Map<String, Amount> units = new TreeMap<>();
        add(units, Kind.COUNT, "", 1);
        add(units, Kind.SHARE, "%,ppm", 1e-2, 1e-6);
        add(units, Kind.PER_SECOND, "/s,/m,/h", 1, 1.0 / 60, 1.0 / 3_600);
        add(units, Kind.NANOSECONDS, "ns,us,µs,μs,ms,s,m,h,d", 1, 1e3, 1e3, 1e3, 1e6, 1e9, 60e9, 3_600e9, 86_400e9);
        add(units, Kind.BYTES, "B,KB,MB,GB,TB", 1, 1e3, 1e6, 1e9, 1e12);
        add(units, Kind.BYTES, "KiB,MiB,GiB,TiB", 0x1p10, 0x1p20, 0x1p30, 0x1p40);
        add(units, Kind.BYTES, "Ki,Mi,Gi,Ti", 0x1p10, 0x1p20, 0x1p30, 0x1p40);
        add(units, Kind.BYTES_PER_SECOND, "B/s,KB/s,MB/s,GB/s", 1, 1e3, 1e6, 1e9);
        add(units, Kind.BYTES_PER_SECOND, "b/s,Kb/s,Mb/s,Gb/s", 0.125, 125, 125e3, 125e6);
        return units;
    }

    private static void add(Map<String, Amount> units, Kind kind, String names, double... sizes) {
        String[] each = names.split(",", -1);
        for (int i = 0; i < each.length; i++) {
            units.put(each[i], new Amount(sizes[i], kind));
        }
    }
}
