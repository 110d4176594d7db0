package dev.drydock.report.wording;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure.Unit;
import java.util.Locale;
import org.apache.commons.math3.util.FastMath;

/** Formats numbers with a suitable unit and only significant digits. */
public final class Quantities {
    /** Minimum number of significant digits. */
    private static final int DIGITS = 3;

    /** However narrow an interval is, it adds no decimals beyond this many significant digits. */
    private static final int MAX_DIGITS = 5;

    private static final int MAX_DECIMALS = 4;

    private static final Scale SECONDS = new Scale(1e9, " s");
    private static final Scale[] TIMES = {
        new Scale(1, " ns"), new Scale(1e3, " µs"), new Scale(1e6, " ms"), SECONDS, new Scale(60e9, " min")
    };
    private static final Scale[] SIZES = {
        new Scale(1, " B"), new Scale(1 << 10, " KiB"), new Scale(1 << 20, " MiB"), new Scale(1 << 30, " GiB")
    };
    /** Times are shown in minutes from here on; simulated times of two minutes are more familiar as 120 s. */
    private static final double MINUTES_FROM_NANOS = 600e9;

    private Quantities() {}

    /** Scale of a number: it is divided by the divisor, and the suffix is appended. */
    public record Scale(double divisor, String suffix) {}

    /** Formats a value with its unit, such as {@code 4.21 s}, {@code 498/s}, {@code 1.2 KiB}. */
    public static String format(double value, Unit unit) {
        Scale scale = scale(value, unit);
        double scaled = value / scale.divisor();
        return number(scaled, decimals(scaled, unit)) + scale.suffix();
    }

    /** Formats a time in nanoseconds, such as {@code 150 ms}. */
    public static String time(double nanos) {
        return format(nanos, Unit.NANOSECONDS);
    }

    /** Formats a time in nanoseconds without trailing zeros, as in a scenario, such as {@code 60 s}. */
    public static String plainTime(long nanos) {
        Scale usual = scale((double) nanos, Unit.NANOSECONDS);
        boolean isWhole = nanos % (long) usual.divisor() == 0;
        Scale scale = isWhole || nanos < MINUTES_FROM_NANOS ? usual : SECONDS;
        String text = number(nanos / scale.divisor(), DIGITS);
        return (text.contains(".") ? text.replaceAll("\\.?0+$", "") : text) + scale.suffix();
    }

    /** Formats a count, such as {@code 20,000}. */
    public static String count(long value) {
        return count((double) value);
    }

    /** Formats a count, such as {@code 20,000}. */
    public static String count(double value) {
        return format(value, Unit.COUNT);
    }

    /** Formats the point estimate with as many digits as its interval justifies. */
    public static String value(Estimate estimate, Unit unit) {
        Scale scale = scale(estimate.value(), unit);
        return number(estimate.value() / scale.divisor(), decimals(estimate, scale, unit)) + scale.suffix();
    }

    /**
     * Formats the interval in the unit of its point estimate, such as {@code 398 – 427 ms}; a dash if there is none.
     */
    public static String interval(Estimate estimate, Unit unit) {
        if (estimate.samples() < 2) {
            return "–";
        }
        Scale scale = scale(estimate.value(), unit);
        int decimals = decimals(estimate, scale, unit);
        return number(estimate.low() / scale.divisor(), decimals) + " – "
                + number(estimate.high() / scale.divisor(), decimals) + scale.suffix();
    }

    /**
     * Formats the point estimate and half its interval, such as {@code 61.2 ±1.1 ms}. Without an interval, only the
     * estimate; with an asymmetric interval, followed by that interval.
     */
    public static String plusMinus(Estimate estimate, Unit unit) {
        double half = (estimate.high() - estimate.low()) / 2;
        Scale scale = scale(Math.max(Math.abs(estimate.value()), half), unit);
        if (estimate.samples() < 2 || !(half > 0)) {
            return value(estimate, unit);
        }
        if (isLopsided(estimate)) {
            return value(estimate, unit) + " (" + interval(estimate, unit) + ")";
        }
        double scaled = half / scale.divisor();
        double size = Math.max(Math.abs(estimate.value()) / scale.divisor(), scaled);
        int decimals = Math.max(decimals(size, unit), Math.clamp(-magnitude(scaled / 3), 0, MAX_DECIMALS));
        return number(estimate.value() / scale.divisor(), decimals) + " ±" + number(scaled, decimals) + scale.suffix();
    }

    /** Formats a difference like {@link #plusMinus}, with its sign; an asymmetric one as {@code +412 ms (+90 to +850)}. */
    public static String signed(Estimate difference, Unit unit) {
        if (difference.samples() > 1 && isLopsided(difference)) {
            Scale scale = scale(difference.value(), unit);
            int decimals = decimals(difference, scale, unit);
            return signed(difference.value() / scale.divisor(), decimals) + scale.suffix() + " ("
                    + signed(difference.low() / scale.divisor(), decimals) + " to "
                    + signed(difference.high() / scale.divisor(), decimals) + ")";
        }
        String text = plusMinus(difference, unit);
        return difference.value() > 0 ? "+" + text : text.replaceFirst("^-", "−");
    }

    private static String signed(double value, int decimals) {
        return (value > 0 ? "+" : value < 0 ? "−" : "") + number(Math.abs(value), decimals);
    }

    private static boolean isLopsided(Estimate estimate) {
        double half = (estimate.high() - estimate.low()) / 2;
        return half > 0 && Math.abs(estimate.high() + estimate.low() - 2 * estimate.value()) > half / 10;
    }

    /** Formats a range in the unit of its upper end, such as {@code 1.02 – 1.98 s}. */
    public static String range(double low, double high, Unit unit) {
        Scale scale = scale(high, unit);
        double top = high / scale.divisor();
        int decimals = decimals(top, unit);
        String lowText = number(low / scale.divisor(), decimals);
        String highText = number(top, decimals);
        return (lowText.equals(highText) ? highText : lowText + " – " + highText) + scale.suffix();
    }

    /** Formats a confidence level, such as {@code 95 %}. */
    public static String percent(double share) {
        return number(share * 100, share * 100 == Math.rint(share * 100) ? 0 : 1) + " %";
    }

    /** Formats a ratio with two significant digits, such as {@code 0.034}, {@code 2.5} or {@code 1,200}. */
    public static String ratio(double ratio) {
        double step = ratio > 0 ? FastMath.pow(10, magnitude(ratio) - 1) : 1;
        double rounded = Math.round(ratio / step) * step;
        return number(rounded, ratio > 0 ? Math.max(0, 1 - magnitude(rounded)) : 0);
    }

    /** Returns the unit in which a value is shown. */
    public static Scale scale(double value, Unit unit) {
        double size = Math.abs(value);
        return switch (unit) {
            case NANOSECONDS -> largest(size < MINUTES_FROM_NANOS ? Math.min(size, 1e9) : size, TIMES);
            case BYTES -> largest(size, SIZES);
            case PER_SECOND -> new Scale(1, "/s");
            case COUNT -> new Scale(1, "");
            case SHARE -> new Scale(0.01, " %");
        };
    }

    private static Scale largest(double size, Scale[] scales) {
        Scale chosen = scales[0];
        for (Scale scale : scales) {
            // 999.7 us is shown as 1.00 ms, not as 1,000 us.
            if (size >= 0.9995 * scale.divisor()) {
                chosen = scale;
            }
        }
        return chosen;
    }

    private static int decimals(Estimate estimate, Scale scale, Unit unit) {
        double scaled = estimate.value() / scale.divisor();
        double half = (estimate.high() - estimate.low()) / 2 / scale.divisor();
        int plain = decimals(scaled, unit);
        int most = Math.min(MAX_DECIMALS, MAX_DIGITS - 1 - magnitude(Math.max(1, Math.abs(scaled))));
        return half > 0 ? Math.max(plain, Math.min(most, -magnitude(half / 3))) : plain;
    }

    /** Number of decimals for three significant digits; whole counts have none. */
    private static int decimals(double scaled, Unit unit) {
        boolean whole = scaled == Math.rint(scaled) && unit != Unit.NANOSECONDS && unit != Unit.BYTES;
        if (scaled == 0 || whole) {
            return 0;
        }
        return Math.clamp((long) DIGITS - 1 - magnitude(scaled), 0, MAX_DECIMALS);
    }

    /** Power of ten of the first digit, after rounding to three digits. */
    private static int magnitude(double value) {
        return (int) Math.floor(FastMath.log10(Math.abs(value) * 1.0005));
    }

    private static String number(double value, int decimals) {
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", value);
        return text.matches("-[0.,]+") ? text.substring(1) : text;
    }
}
