package dev.drydock.balance.proxy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a value between a proxy's spelling and a scenario's. Free text never passes. */
public enum Unit {
    /** A whole number. */
    COUNT,
    /** A whole number, where 0 switches the setting off and so has no value in a scenario. */
    LIMIT,
    /** Attempts, which are one more than retries; 0, for no limit, has no value in a scenario. */
    TRIES,
    /** Uses after the first, which are one fewer than uses. */
    REUSES,
    NUMBER,
    /** A share, as 50 for 50%. */
    PERCENT,
    /** A share, as 0.5 for 50%. */
    RATIO,
    /** A factor, as 125 for 1.25. */
    HUNDREDTHS,
    /** A factor, as 1900 for 1.9. */
    THOUSANDTHS,
    /** A time in whole milliseconds, which a bare number counts. */
    MILLIS,
    /** A time in whole milliseconds; a bare number counts seconds. */
    SECONDS,
    /** A time in whole seconds, which a bare number counts. */
    WHOLE_SECONDS,
    /** A time that is written in seconds, as 0.25s. */
    DURATION,
    /** True or false. */
    FLAG,
    /** What happens to a key whose server is full. */
    AFFINITY,
    /** Words or a block, which only the proxy's reader understands. */
    OTHER;

    private static final String DECIMAL = "\\d{1,12}(?:\\.\\d{1,18})?";
    private static final Pattern TIME = Pattern.compile("(" + DECIMAL + ") ?(ns|us|ms|s|m|h|d|w|$) ?");
    private static final List<String> TIMES = List.of("ns", "us", "ms", "s", "m", "h", "d", "w");
    private static final double[] NANOS = {1, 1e3, 1e6, 1e9, 60e9, 3600e9, 86_400e9, 604_800e9};

    /** Returns a proxy's value as a scenario writes it; empty if it is no value of this unit. */
    public Optional<String> read(String theirs) {
        return convert(theirs, 1);
    }

    /** Returns a scenario's value as the proxy writes it; empty if the proxy cannot say exactly that. */
    public Optional<String> write(String ours) {
        return convert(ours, -1).filter(text -> switch (this) {
            case PERCENT, HUNDREDTHS, THOUSANDTHS -> !text.contains(".");
            case MILLIS, SECONDS -> text.matches("\\d+m?s");
            case WHOLE_SECONDS -> text.matches("\\d+s");
            default -> true;
        });
    }

    private Optional<String> convert(String text, int direction) {
        boolean reads = direction > 0;
        return switch (this) {
            case COUNT -> whole(text, 0);
            case LIMIT -> whole(text, 0).filter(count -> !reads || !count.equals("0"));
            case TRIES -> whole(text, -direction);
            case REUSES -> whole(text, direction);
            case NUMBER -> shifted(text, 0);
            case HUNDREDTHS -> shifted(text, -2 * direction);
            case THOUSANDTHS -> shifted(text, -3 * direction);
            case PERCENT, RATIO -> {
                int toPercent = text.endsWith("%") || (reads && this == PERCENT) ? 0 : 2;
                yield shifted(text.replaceFirst("%$", ""), toPercent - (!reads && this == RATIO ? 2 : 0))
                        .map(share -> reads ? share + "%" : share);
            }
            case MILLIS, SECONDS, WHOLE_SECONDS, DURATION ->
                nanos(text)
                        .map(nanos ->
                                !reads && this == DURATION ? plain(BigDecimal.valueOf(nanos, 9)) + "s" : time(nanos));
            case FLAG -> Optional.of(text).filter(word -> word.matches("true|false"));
            case AFFINITY -> Optional.of(text).filter(word -> word.matches("always|maxconn"));
            case OTHER -> Optional.empty();
        };
    }

    /** Returns the length of a time such as {@code 1m30s}; empty if it is none, or longer than a century. */
    public Optional<Long> nanos(String text) {
        Matcher part = TIME.matcher(text);
        BigDecimal sum = BigDecimal.ZERO;
        int end = 0;
        while (text.length() < 50 && part.find() && part.start() == end) {
            String unit = !part.group(2).isEmpty() ? part.group(2) : this == MILLIS ? "ms" : "s";
            sum = sum.add(
                    new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf((long) NANOS[TIMES.indexOf(unit)])));
            end = part.end();
        }
        return end > 0 && end == text.length() && sum.doubleValue() < 3.2e18
                ? Optional.of(sum.longValue())
                : Optional.empty();
    }

    private static String time(long nanos) {
        int unit = TIMES.indexOf("s");
        while (nanos % (long) NANOS[unit] != 0) {
            unit--;
        }
        return nanos / (long) NANOS[unit] + TIMES.get(unit);
    }

    private static Optional<String> whole(String text, int plus) {
        long value = text.matches("\\d{1,10}") ? Long.parseLong(text) + plus : -1;
        return value < 0 ? Optional.empty() : Optional.of(Long.toString(Math.min(value, Integer.MAX_VALUE)));
    }

    private static Optional<String> shifted(String text, int places) {
        return text.matches(DECIMAL)
                ? Optional.of(plain(new BigDecimal(text).movePointRight(places)))
                : Optional.empty();
    }

    private static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
