package dev.drydock.record.edn;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time as a history has it. Numbers have no unit, because only their order counts.
 *
 * @param whole the number without its fraction, or seconds
 * @param billionths the fraction
 * @param text as written, if it is unreadable
 */
record GivenTime(Kind kind, long whole, int billionths, String text) {
    static final GivenTime NONE = new GivenTime(Kind.NONE, 0, 0, null);

    private static final int LONGEST = 80;
    private static final int DIGITS = 9;
    private static final BigDecimal LARGEST = BigDecimal.valueOf(9_000_000_000_000_000_000L);
    private static final Pattern NUMBER = Pattern.compile("(-?[0-9]+(\\.[0-9]*)?([eE][+-]?[0-9]{1,2})?)[NM]?");

    /** ISO 8601, and what the loggers of Go, Java and Python make of it. */
    private static final Pattern MOMENT = Pattern.compile("(?:(\\d{4})[-/](\\d\\d)[-/](\\d\\d)[Tt _])?"
            + "(\\d\\d?):(\\d\\d):(\\d\\d)(?:[.,](\\d{1,12}))?"
            + "(?: ?([Zz]|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?: [A-Z+\\d-]{3,5}|\\[[\\w/+-]+])?)?(?: m=[+-][\\d.]+)?");

    /** Times of different kinds cannot be compared. */
    enum Kind {
        NONE("missing"),
        NUMBER("a number"),
        ZONED("a date with a time zone"),
        LOCAL("a date without a time zone"),
        OF_DAY("a time of day"),
        UNREADABLE("unreadable");

        final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    static GivenTime of(long number) {
        return new GivenTime(Kind.NUMBER, number, 0, null);
    }

    /** Reads a value as written, with its quotes and its tag. */
    static GivenTime parse(String written) {
        String text = written.startsWith("#") ? written.substring(Math.max(0, written.indexOf('"'))) : written;
        if (text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")) {
            text = text.substring(1, text.length() - 1).replace("\\/", "/").strip();
        }
        if (text.isEmpty() || text.equals("nil") || text.equals("null")) {
            return NONE;
        }
        GivenTime time = text.length() > LONGEST ? null : readable(text);
        return time != null
                ? time
                : new GivenTime(Kind.UNREADABLE, 0, 0, written.substring(0, Math.min(written.length(), LONGEST)));
    }

    private static GivenTime readable(String text) {
        Matcher number = NUMBER.matcher(text);
        if (number.matches()) {
            return number(new BigDecimal(number.group(1)));
        }
        Matcher moment = MOMENT.matcher(text);
        try {
            return moment.matches() ? moment(moment) : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** The largest numbers, with which people mark an operation that never returned, count as no time. */
    private static GivenTime number(BigDecimal number) {
        if (number.abs().compareTo(LARGEST) > 0) {
            return number.precision() - number.scale() <= 20 && number.signum() > 0 ? NONE : null;
        }
        BigDecimal whole = number.setScale(0, RoundingMode.FLOOR);
        return new GivenTime(
                Kind.NUMBER,
                whole.longValue(),
                number.subtract(whole).movePointRight(DIGITS).intValue(),
                null);
    }

    private static GivenTime moment(Matcher parts) {
        LocalTime time = LocalTime.of(part(parts, 4), part(parts, 5), part(parts, 6));
        String fraction = parts.group(7) == null ? "" : parts.group(7);
        int nanos = Integer.parseInt((fraction + "0".repeat(DIGITS)).substring(0, DIGITS));
        String zone = parts.group(8);
        ZoneOffset offset = zone == null || Character.isLetter(zone.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(zone);
        if (parts.group(1) == null) {
            return new GivenTime(Kind.OF_DAY, time.toSecondOfDay() - offset.getTotalSeconds(), nanos, null);
        }
        LocalDate date = LocalDate.of(part(parts, 1), part(parts, 2), part(parts, 3));
        // Go writes a time that was never set as the first day of the year 1.
        return date.getYear() == 1
                ? NONE
                : new GivenTime(zone == null ? Kind.LOCAL : Kind.ZONED, date.toEpochSecond(time, offset), nanos, null);
    }

    private static int part(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }

    boolean isGiven() {
        return kind != Kind.NONE;
    }

    boolean isBefore(GivenTime other) {
        return whole < other.whole || (whole == other.whole && billionths < other.billionths);
    }
}
