package dev.drydock.scenario.data;

import dev.drydock.record.UnitTable;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Units of time, after numbers and in the names of columns. */
final class Units {
    private static final Map<String, Long> WORDS = new HashMap<>();

    static {
        put("ns", "nsec", "nsecs", "nano", "nanos", "nanosecond", "nanoseconds");
        put("us", "\u03BCs", "\u00B5s", "usec", "usecs", "micro", "micros", "microsecond", "microseconds");
        put("ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds");
        put("s", "sec", "secs", "second", "seconds");
        put("m", "min", "mins", "minute", "minutes");
        put("h", "hr", "hrs", "hour", "hours");
        put("d", "day", "days");
    }

    /**
     * In brackets at the end of a name every unit is accepted; otherwise only units that are not also ordinary words.
     */
    private static final Pattern BRACKETS = Pattern.compile(".*[(\\[{<]\\s*(?:in )?([^()\\[\\]]+?)\\s*[)\\]}>]\\s*");

    private static final Pattern SUFFIX = Pattern.compile("(?:.*[_\\-\\s,./])?([A-Za-z\u03BC]+)");
    private static final Pattern CAMEL = Pattern.compile(
            ".*[a-z0-9](M[sS]|N[sS]|Us|Millis|Micros|Nanos|Milliseconds|Microseconds|Nanoseconds|Secs?|Seconds|Minutes)");
    private static final Pattern RATE = Pattern.compile("(?i).*(/|per)[_\\-\\s]*[a-z]+\\W*");
    private static final List<String> SHORT =
            List.of("m", "min", "mins", "h", "d", "day", "hour", "minute", "second", "nano", "micro", "milli");

    private static final int LONGEST_NAME = 200;

    private Units() {}

    /** Adds a unit, and other words for it. */
    private static void put(String unit, String... words) {
        long nanos = UnitTable.DURATION.sizes().get(unit).longValueExact();
        WORDS.put(unit, nanos);
        for (String word : words) {
            WORDS.put(word, nanos);
        }
    }

    /** The length of a unit, in nanoseconds. */
    static Optional<Long> of(String word) {
        Long exact = WORDS.get(word);
        return exact != null || word.length() < 2
                ? Optional.ofNullable(exact)
                : Optional.ofNullable(WORDS.get(word.toLowerCase(Locale.ROOT)));
    }

    /** Finds the unit at the end of a column name: {@code latency_ms}, {@code Latency [s]}, {@code tookMillis}. */
    static Optional<Long> inName(String name) {
        if (name.length() > LONGEST_NAME) {
            return Optional.empty();
        }
        Matcher brackets = BRACKETS.matcher(name);
        if (brackets.matches()) {
            return of(brackets.group(1));
        }
        if (RATE.matcher(name).matches()) {
            return Optional.empty();
        }
        Matcher suffix = SUFFIX.matcher(name);
        if (suffix.matches() && !SHORT.contains(suffix.group(1).toLowerCase(Locale.ROOT))) {
            Optional<Long> unit = of(suffix.group(1));
            if (unit.isPresent()) {
                return unit;
            }
        }
        Matcher camel = CAMEL.matcher(name);
        return camel.matches() ? of(camel.group(1)) : Optional.empty();
    }

    /** Parses a value that is only a unit, with or without brackets, as in a row of units below the names. */
    static Optional<Long> alone(String cell) {
        String bare = cell.replaceAll("^[(\\[]|[)\\]]$", "").strip();
        return of(bare);
    }
}
