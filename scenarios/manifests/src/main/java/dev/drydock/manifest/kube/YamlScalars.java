package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.YamlValue;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The type that kubectl gives to an unquoted word: it reads YAML 1.1, in which {@code yes} is true and {@code 010} is
 * 8.
 */
enum YamlScalars {
    TEXT("a text", ""),
    NOTHING("nothing", "~|null|Null|NULL|"),
    TRUTH("true or false", "(?i)y|yes|on|true|n|no|off|false"),
    NUMBER(
            "a number",
            "[-+]?(0b[01_]+|0o?[0-7_]+|0x[0-9a-fA-F_]+|\\d[\\d_]*|(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?|\\.(inf|Inf|INF))"
                    + "|\\.(nan|NaN|NAN)");

    private static final int LONGEST = 40;
    private static final Pattern PLAIN = Pattern.compile("0|[1-9]\\d{0,17}");

    private final String described;
    private final Pattern pattern;

    YamlScalars(String described, String pattern) {
        this.described = described;
        this.pattern = Pattern.compile(pattern);
    }

    static YamlScalars of(YamlValue value) {
        String text = value.text().orElse("");
        if (value.isQuoted() || value.isTaggedAsText() || text.length() > LONGEST) {
            return TEXT;
        }
        for (YamlScalars each : new YamlScalars[] {NOTHING, TRUTH, NUMBER}) {
            if (each.pattern.matcher(text).matches()) {
                return each;
            }
        }
        return TEXT;
    }

    String described() {
        return described;
    }

    /** The text of a scalar as kubectl sends it: {@code 493} for an unquoted {@code 0755}, {@code true} for {@code yes}. */
    static Optional<String> canonical(YamlValue value) {
        return value.text().map(text -> switch (of(value)) {
            case TRUTH -> String.valueOf(text.matches("(?i)y|yes|on|true"));
            case NUMBER -> whole(text).isPresent() ? Long.toString(whole(text).getAsLong()) : text;
            case TEXT, NOTHING -> text;
        });
    }

    /** The whole number represented by a text, quoted or not; empty for all others. */
    static OptionalLong whole(String text) {
        if (PLAIN.matcher(text).matches()) {
            return OptionalLong.of(Long.parseLong(text));
        }
        String digits = text.replace("_", "").replaceFirst("^\\+", "");
        boolean negative = digits.startsWith("-");
        String size = negative ? digits.substring(1) : digits;
        try {
            long number = size.matches("0(x[0-9a-fA-F]+|o?[0-7]+|b[01]+)")
                    ? Long.parseLong(size.replaceFirst("^0[xob]?", ""), base(size))
                    : decimal(size);
            return OptionalLong.of(negative ? -number : number);
        } catch (ArithmeticException | NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    private static int base(String size) {
        return switch (size.charAt(1)) {
            case 'x' -> 16;
            case 'b' -> 2;
            default -> 8;
        };
    }

    private static long decimal(String size) {
        if (size.length() > LONGEST || !size.matches("[\\d.]+([eE][-+]?\\d{1,2})?")) {
            throw new NumberFormatException(size);
        }
        return new BigDecimal(size).longValueExact();
    }
}
