package dev.drydock.lab.jdk;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Formats texts as {@code String.format} does with the root locale, for the conversions that Drydock uses: {@code d s x X f g
 * %}, with width, precision, {@code 0}, {@code -}, {@code ,} and {@code +}. TeaVM's own lacks {@code g} and rounds
 * differently.
 */
final class Formatting {
    private final String pattern;
    private final Object[] values;
    private final StringBuilder text = new StringBuilder();
    private int at;
    private int next;

    private Formatting(String pattern, Object[] values) {
        this.pattern = pattern;
        this.values = values;
    }

    static String format(String pattern, Object... values) {
        Formatting formatting = new Formatting(pattern, values);
        while (formatting.at < pattern.length()) {
            formatting.part();
        }
        return formatting.text.toString();
    }

    private void part() {
        char c = pattern.charAt(at++);
        if (c != '%') {
            text.append(c);
            return;
        }
        int start = at;
        while ("-+,0".indexOf(pattern.charAt(at)) >= 0) {
            at++;
        }
        String flags = pattern.substring(start, at);
        int width = number(0);
        int digits = 6;
        if (pattern.charAt(at) == '.') {
            at++;
            digits = number(0);
        }
        char conversion = pattern.charAt(at++);
        String value = value(conversion, digits, flags);
        int missing = width - value.length();
        if (missing <= 0) {
            text.append(value);
        } else if (flags.contains("-")) {
            text.append(value).append(" ".repeat(missing));
        } else if (flags.contains("0") && !value.matches(".*(NaN|Infinity)")) {
            int sign = value.startsWith("-") || value.startsWith("+") ? 1 : 0;
            text.append(value, 0, sign).append("0".repeat(missing)).append(value, sign, value.length());
        } else {
            text.append(" ".repeat(missing)).append(value);
        }
    }

    private int number(int whenMissing) {
        int from = at;
        while (Character.isDigit(pattern.charAt(at))) {
            at++;
        }
        return from == at ? whenMissing : Integer.parseInt(pattern.substring(from, at));
    }

    private String value(char conversion, int digits, String flags) {
        return switch (conversion) {
            case '%' -> "%";
            case 'n' -> "\n";
            case 's' -> String.valueOf(values[next++]);
            case 'c' -> String.valueOf(values[next++]);
            case 'x' -> hexadecimal(values[next++]);
            case 'X' -> hexadecimal(values[next++]).toUpperCase(java.util.Locale.ROOT);
            case 'd' -> signed(String.valueOf(values[next++]), flags);
            case 'f' -> decimal(((Number) values[next++]).doubleValue(), digits, flags);
            case 'g' -> general(((Number) values[next++]).doubleValue(), Math.max(1, digits), flags);
            default -> throw new IllegalArgumentException("no stand-in for %" + conversion);
        };
    }

    private static String hexadecimal(Object value) {
        return value instanceof Long number
                ? Long.toHexString(number)
                : Integer.toHexString(((Number) value).intValue());
    }

    private static String decimal(double value, int digits, String flags) {
        if (!Double.isFinite(value)) {
            return notFinite(value, flags);
        }
        String plain = new BigDecimal(Double.toString(Math.abs(value)))
                .setScale(digits, RoundingMode.HALF_UP)
                .toPlainString();
        return signed((isNegative(value) ? "-" : "") + plain, flags);
    }

    /** As many digits as given, in scientific notation if the number is small or has more digits before the point. */
    private static String general(double value, int digits, String flags) {
        if (!Double.isFinite(value)) {
            return notFinite(value, flags);
        }
        String sign = isNegative(value) ? "-" : "";
        BigDecimal rounded =
                new BigDecimal(Double.toString(Math.abs(value))).round(new MathContext(digits, RoundingMode.HALF_UP));
        if (rounded.signum() == 0) {
            return signed(sign + BigDecimal.ZERO.setScale(digits - 1).toPlainString(), flags);
        }
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= -4 && exponent < digits) {
            return signed(
                    sign
                            + rounded.setScale(digits - 1 - exponent, RoundingMode.HALF_UP)
                                    .toPlainString(),
                    flags);
        }
        String mantissa = rounded.movePointLeft(exponent)
                .setScale(digits - 1, RoundingMode.HALF_UP)
                .toPlainString();
        String power = String.valueOf(Math.abs(exponent));
        return signed(
                sign + mantissa + "e" + (exponent < 0 ? "-" : "+") + (power.length() < 2 ? "0" : "") + power, flags);
    }

    private static boolean isNegative(double value) {
        return value < 0 || (value == 0 && 1 / value < 0);
    }

    private static String notFinite(double value, String flags) {
        return Double.isNaN(value) ? "NaN" : signed(value < 0 ? "-Infinity" : "Infinity", flags);
    }

    /** Adds a plus sign and groups of thousands if the flags ask for them. */
    private static String signed(String number, String flags) {
        boolean negative = number.startsWith("-");
        String digits = negative ? number.substring(1) : number;
        if (flags.contains(",")) {
            int point = digits.indexOf('.');
            StringBuilder grouped = new StringBuilder(digits);
            for (int i = (point < 0 ? digits.length() : point) - 3; i > 0; i -= 3) {
                grouped.insert(i, ',');
            }
            digits = grouped.toString();
        }
        return (negative ? "-" : flags.contains("+") ? "+" : "") + digits;
    }
}
