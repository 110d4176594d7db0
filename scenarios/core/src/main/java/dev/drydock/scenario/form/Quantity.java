package dev.drydock.scenario.form;

import dev.drydock.protocol.InputException;
import dev.drydock.record.UnitTable;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A kind of quantity with its units, each a multiple of the smallest: {@code 150ms}, {@code 64KiB}.
 *
 * @param name for messages: {@code a duration}
 * @param example for messages: {@code 150ms}
 * @param units the size of each unit, ascending
 * @param printed the units used for printing, ascending
 */
public record Quantity(String name, String example, Map<String, BigDecimal> units, List<String> printed) {
    private static final Pattern NUMBER = Pattern.compile("([+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?:[eE][+-]?\\d+)?)(.*)");
    private static final int LONGEST = 40;
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE / 4);

    /** One part of a compound amount such as {@code 1m30s}. */
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?) *([^\\d\\s.]+) *");

    private static final Pattern BLANKS = Pattern.compile("[\\u00A0\\u2007\\u2009\\u202F]");
    private static final Pattern RANGE = Pattern.compile("([\\d.]+ *[a-zµμ]*) *(?:-|–|…|to) *([\\d.]+ *[a-zµμ]+)");
    private static final Pattern CLOCK = Pattern.compile("(\\d+):(\\d{2})(?::(\\d{2}))?");
    private static final Pattern TWO_PARTS = Pattern.compile("\\d[\\d.]* *(?!e[+-]?\\d)[a-zµμ]+ *\\d.*");

    private static final Map<String, String> LONG_WORDS = Map.ofEntries(
            Map.entry("millis", "ms"),
            Map.entry("msec", "ms"),
            Map.entry("milliseconds", "ms"),
            Map.entry("microseconds", "us"),
            Map.entry("usec", "us"),
            Map.entry("sec", "s"),
            Map.entry("secs", "s"),
            Map.entry("second", "s"),
            Map.entry("seconds", "s"),
            Map.entry("min", "m"),
            Map.entry("mn", "m"),
            Map.entry("mins", "m"),
            Map.entry("minute", "m"),
            Map.entry("minutes", "m"),
            Map.entry("hr", "h"),
            Map.entry("hour", "h"),
            Map.entry("hours", "h"),
            Map.entry("day", "d"),
            Map.entry("days", "d"),
            Map.entry("bytes", "B"),
            Map.entry("Kbps", "Kb/s"),
            Map.entry("kbps", "Kb/s"),
            Map.entry("Kbit", "Kb/s"),
            Map.entry("Kbit/s", "Kb/s"),
            Map.entry("Mbps", "Mb/s"),
            Map.entry("mbps", "Mb/s"),
            Map.entry("Mbit", "Mb/s"),
            Map.entry("mbit", "Mb/s"),
            Map.entry("Mbit/s", "Mb/s"),
            Map.entry("Gbps", "Gb/s"),
            Map.entry("gbps", "Gb/s"),
            Map.entry("Gbit", "Gb/s"),
            Map.entry("gbit", "Gb/s"),
            Map.entry("Gbit/s", "Gb/s"),
            Map.entry("KBps", "KB/s"),
            Map.entry("MBps", "MB/s"),
            Map.entry("GBps", "GB/s"));

    /** Durations in nanoseconds. */
    public static final Quantity DURATION =
            new Quantity("a duration", "150ms", UnitTable.DURATION.sizes(), List.of("ns", "us", "ms", "s"));

    /** Sizes in bytes. */
    public static final Quantity SIZE =
            new Quantity("a size", "64KiB", UnitTable.SIZE.sizes(), List.of("B", "KiB", "MiB", "GiB"));

    /** Bandwidths in bits per second. */
    public static final Quantity BANDWIDTH =
            new Quantity("a bandwidth", "1Gb/s", UnitTable.BANDWIDTH.sizes(), List.of("b/s", "Kb/s", "Mb/s", "Gb/s"));

    /** Bandwidths in bytes per second, used for disks. */
    public static final Quantity BYTE_RATE = new Quantity(
            "a bandwidth",
            "500MB/s",
            inBytes("B/s", "KB/s", "Mb/s", "MB/s", "Gb/s", "GB/s"),
            List.of("B/s", "KB/s", "MB/s", "GB/s"));

    private static Map<String, BigDecimal> inBytes(String... units) {
        Map<String, BigDecimal> table = new LinkedHashMap<>();
        for (String unit : units) {
            table.put(unit, BigDecimal.valueOf((long) UnitTable.BANDWIDTH.value(BigDecimal.ONE, unit)));
        }
        return table;
    }

    /**
     * Parses a quantity into its smallest unit; the result is at least 0.
     *
     * @throws InputException with a message for the user if the text is not such a quantity
     */
    public long parse(String text) {
        BigDecimal exact = exact(BLANKS.matcher(text).replaceAll(" "));
        BigDecimal rounded = exact.setScale(0, java.math.RoundingMode.HALF_EVEN);
        return rounded.longValueExact();
    }

    private BigDecimal exact(String text) {
        if (text.length() > LONGEST) {
            throw new InputException("expected " + name + " such as " + example + ", found a text of more than "
                    + LONGEST + " characters");
        }
        Matcher matcher = NUMBER.matcher(text);
        boolean starts = matcher.matches();
        String unit = starts ? UnitTable.spelled(matcher.group(2).strip()) : "";
        if (!units.containsKey(unit)) {
            Numerals.advice(text).ifPresent(advice -> {
                throw new InputException(advice);
            });
            if (isDuration() && TWO_PARTS.matcher(text).matches()) {
                return sum(text);
            }
        }
        if (!starts) {
            throw new InputException("expected " + name + " such as " + example + ", found '" + text + "'");
        }
        BigDecimal number = new BigDecimal(matcher.group(1));
        if (number.signum() < 0) {
            throw new InputException(name + " must not be negative: '" + text + "'");
        }
        return inRange(number.multiply(unitSize(text, matcher.group(1), unit)), text);
    }

    private boolean isDuration() {
        return units.containsKey("s");
    }

    /** Adds up a compound amount, in which each part has a smaller unit than the one before. */
    private BigDecimal sum(String text) {
        Matcher part = PART.matcher(text);
        BigDecimal sum = BigDecimal.ZERO;
        BigDecimal last = null;
        int end = 0;
        while (part.find() && part.start() == end) {
            BigDecimal unit = unitSize(text, part.group(1), part.group(2));
            if (last != null && unit.compareTo(last) >= 0) {
                break;
            }
            last = unit;
            sum = sum.add(new BigDecimal(part.group(1)).multiply(unit));
            end = part.end();
        }
        if (end < text.length()) {
            throw new InputException("expected " + name + " such as " + example + " or 1m30s, found '" + text + "'");
        }
        return inRange(sum, text);
    }

    private BigDecimal inRange(BigDecimal value, String text) {
        if (value.precision() - value.scale() > 25 || value.compareTo(LARGEST) > 0) {
            throw new InputException("'" + text + "' is too large to simulate");
        }
        return value;
    }

    private BigDecimal unitSize(String text, String number, String unit) {
        String known = UnitTable.spelled(unit);
        if (units.containsKey(known)) {
            return units.get(known);
        }
        String usual = example.replaceAll("[0-9.]", "");
        if (unit.isEmpty()) {
            if (new BigDecimal(number).signum() == 0) {
                return BigDecimal.ONE;
            }
            String or = isDuration() ? " or " + number + "s" : "";
            throw new InputException(name + " needs a unit; did you mean " + number + usual + or + "?");
        }
        if (isDuration()) {
            refuseOtherTimes(text);
        }
        String all = String.join(", ", units.keySet());
        // The unit may be followed by punctuation.
        String word = unit.replaceFirst("[.,;]$", "");
        List<String> near = Optional.ofNullable(LONG_WORDS.get(word))
                .filter(units::containsKey)
                .map(List::of)
                .orElseGet(() -> alike(word));
        throw new InputException("'" + text + "' has an unknown unit"
                + (near.isEmpty()
                        ? "; the units of " + name + " are " + all
                        : near.stream()
                                .map(each -> "'" + number + each + "'")
                                .collect(Collectors.joining(" or ", "; did you mean ", "?"))));
    }

    private static void refuseOtherTimes(String text) {
        if (text.matches(".*\\w\\.\\.\\d.*")) {
            throw new InputException("must be one duration, not the range '" + text + "'");
        }
        Matcher range = RANGE.matcher(text);
        if (range.matches()) {
            throw new InputException("'" + text + "' is not a duration; write a range as "
                    + range.group(1).strip() + ".." + range.group(2));
        }
        Matcher clock = CLOCK.matcher(text);
        if (clock.matches()) {
            String first = clock.group(1);
            String second = clock.group(2);
            if (clock.group(3) != null) {
                throw new InputException(
                        "write '" + text + "' as " + first + "h" + second + "m" + clock.group(3) + "s");
            }
            throw new InputException("'" + text + "' is ambiguous: write " + first + "m" + second + "s or " + first
                    + "h" + second + "m");
        }
    }

    /** Units that were probably meant: the same in other case, or all that begin with a prefix such as M. */
    private List<String> alike(String unit) {
        List<String> same =
                units.keySet().stream().filter(u -> u.equalsIgnoreCase(unit)).toList();
        return same.isEmpty() && unit.matches("[kKmMgGtT]") && !isDuration()
                ? units.keySet().stream()
                        .filter(u -> u.regionMatches(true, 0, unit, 0, 1))
                        .toList()
                : same;
    }

    /** Prints a quantity in the largest printed unit that gives a whole number. */
    public String print(long value) {
        if (value == 0) {
            return "0" + (isDuration() ? "s" : printed.get(0));
        }
        String best = printed.get(0);
        for (String unit : printed) {
            if (value % units.get(unit).longValueExact() == 0) {
                best = unit;
            }
        }
        return value / units.get(best).longValueExact() + best;
    }

    /** A regular expression that matches texts of this kind. */
    public String pattern() {
        return "^(0|" + unanchoredPattern() + ")$";
    }

    private String unanchoredPattern() {
        String spellings = UnitTable.SPELLINGS.keySet().stream()
                .filter(each -> units.containsKey(UnitTable.spelled(each)))
                .sorted()
                .map(each -> "|" + each)
                .collect(Collectors.joining());
        String one = "[0-9]*\\.?[0-9]+([eE][+-]?[0-9]+)? ?(" + String.join("|", units.keySet()) + spellings + ")";
        return isDuration() ? one + "( ?[0-9.]+ ?[a-zµμ]+)*" : one;
    }

    /** The form of these values in a file. */
    public Form<Long> form() {
        return new ScalarForm<>(name + " such as " + example, "string", pattern(), this::parse, this::print);
    }
}
