package dev.drydock.scenario.form;

import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.InputException;
import dev.drydock.record.UnitTable;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.Unknown;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Forms of simple values. */
public final class Forms {
    private Forms() {}

    /** Durations, in nanoseconds. */
    public static final Form<Long> DURATION = Quantity.DURATION.form();

    /** Sizes, in bytes. */
    public static final Form<Long> SIZE = new ScalarForm<>(
            "a size such as 64KiB", "string", Quantity.SIZE.pattern(), Quantity.SIZE::parse, Quantity.SIZE::print);

    /** Bandwidths, in bits per second. */
    public static final Form<Long> BANDWIDTH = Quantity.BANDWIDTH.form();

    /** Any text. */
    public static final Form<String> TEXT = new ScalarForm<>("a text", "string", "", text -> text, text -> text);

    /** true or false. */
    public static final Form<Boolean> FLAG =
            new ScalarForm<>("true or false", "boolean", "", Forms::flag, value -> value);

    /** A rate in the notation of other programs: {@code 500rps}, {@code 500 req/s}, {@code 500/min}. */
    private static final Pattern OTHER_RATE = Pattern.compile(
            "(?i)([\\d.]+) *(?:[rqt]ps|i?ops|hz|[a-z]{2,} *(?:/|per) *([smh])[a-z]*|(?:/|per) *([smh])[a-z]+)");

    private static final Unclear ALL_OR_ONE_PERCENT =
            new Unclear("is 1, which means 100%", "write 100%, or 1% if you mean that");

    /** Shares of a whole: {@code 0.1%} or {@code 0.001}; from 0 to 1. */
    public static final ScalarForm<Double> SHARE = new ScalarForm<>(
            "a share such as 1% or 0.01",
            "string",
            "^[0-9]*\\.?[0-9]+([eE][+-]?[0-9]+)? ?%?$",
            Forms::share,
            v -> decimal(v).movePointRight(2).stripTrailingZeros().toPlainString() + "%",
            text -> text.matches("1(\\.0*)?") ? Optional.of(ALL_OR_ONE_PERCENT) : Optional.empty());

    /** Shares that may exceed the whole: {@code 90%}, {@code 150%}. */
    public static final ScalarForm<Double> LOAD = new ScalarForm<>(
            "a load such as 90%", "string", "^[0-9]*\\.?[0-9]+ ?%?$", Forms::load, load -> plain(load * 100) + "%");

    /** Rates, per second. */
    public static final ScalarForm<Double> RATE = new ScalarForm<>(
            "a rate such as 500/s",
            "string",
            "^[0-9]*\\.?[0-9]+([eE][+-]?[0-9]+)? ?/(s|m|h)$",
            Forms::rate,
            v -> plain(v) + "/s");

    /** Parts per million. */
    public static final ScalarForm<Double> PPM = new ScalarForm<>(
            "a drift such as 200ppm", "string", "^-?[0-9]*\\.?[0-9]+ ?ppm$|^0$", Forms::ppm, v -> plain(v) + "ppm");

    /** Whole numbers. */
    public static final Form<Long> WHOLE_NUMBER = new ScalarForm<>(
            "a whole number", "integer", "", text -> wholeNumber(text, Long.MIN_VALUE, Long.MAX_VALUE), value -> value);

    /** Whole numbers in the range of an int. */
    public static final Form<Integer> INTEGER = new ScalarForm<>(
            "a whole number",
            "integer",
            "",
            text -> (int) wholeNumber(text, Integer.MIN_VALUE, Integer.MAX_VALUE),
            value -> value);

    /** Numbers. */
    public static final ScalarForm<Double> NUMBER =
            new ScalarForm<>("a number", "number", "", Forms::number, Forms::printedNumber);

    /** Numbers of cores, in thousandths. */
    public static final Form<Long> CORES = new ScalarForm<>(
            "a number of cores such as 0.5 or 500m",
            "string",
            "^[0-9]*\\.?[0-9]+(m|[eE][+-]?[0-9]+)?$",
            Forms::millicores,
            millis -> printedNumber(millis / 1e3));

    /** Whole numbers from {@code min}. */
    public static Form<Integer> count(int min) {
        return new RangedForm<>(INTEGER, Bounds.atLeast(min), number -> (int) number);
    }

    /** Numbers from {@code min}. */
    public static Form<Double> number(double min) {
        return new RangedForm<>(NUMBER, Bounds.atLeast(min), number -> number);
    }

    /** One of a fixed set of words. */
    public static Form<String> word(String what, List<String> words) {
        return word(what, words, "");
    }

    /** The name of something that plugins can add. */
    public static Form<String> pluggable(String what, List<String> names) {
        return word(what, names, Unknown.PLUGIN_HINT);
    }

    private static Form<String> word(String what, List<String> words, String advice) {
        return new WordForm(
                new ScalarForm<>(
                        what + " (" + Nearest.oneOf(words) + ")",
                        "string",
                        "",
                        text -> {
                            if (words.contains(text)) {
                                return text;
                            }
                            throw new InputException("unknown " + what.replaceFirst("^an? ", "") + " '" + text + "'"
                                    + ProxyPolicies.question(text)
                                            .filter(any -> words.contains("weighted-round-robin"))
                                            .orElse(Nearest.hint(text, words) + advice));
                        },
                        value -> value),
                words);
    }

    /** An enum constant, written in lower case with dashes. */
    public static <E extends Enum<E>> Form<E> constant(String what, Class<E> type) {
        return constant(
                what, type, constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** A constant of an enum, written as {@code name} says. */
    public static <E extends Enum<E>> Form<E> constant(String what, Class<E> type, Function<E, String> name) {
        List<E> constants = Arrays.asList(type.getEnumConstants());
        return word(what, constants.stream().map(name).toList())
                .as(
                        text -> constants.stream()
                                .filter(c -> name.apply(c).equals(text))
                                .findFirst()
                                .orElseThrow(),
                        name);
    }

    /** A number as a plain decimal, without exponent or trailing zeros. */
    public static String plain(double value) {
        BigDecimal plain = decimal(value).stripTrailingZeros();
        return plain.signum() == 0 ? "0" : plain.toPlainString();
    }

    private static Object printedNumber(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15 ? (Object) (long) value : (Object) value;
    }

    private static BigDecimal decimal(double value) {
        return new BigDecimal(Double.toString(value));
    }

    private static boolean flag(String text) {
        return switch (text) {
            case "true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON" -> true;
            case "false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF" -> false;
            default -> throw expected("true or false", text, "");
        };
    }

    private static double share(String text) {
        boolean percent = text.endsWith("%");
        String number = percent ? text.substring(0, text.length() - 1).strip() : text;
        BigDecimal value = decimal(number, "a share such as 1% or 0.01", text);
        BigDecimal share = percent ? value.movePointLeft(2) : value;
        if (share.signum() < 0) {
            throw new InputException("must be at least 0%, not " + text);
        }
        if (share.compareTo(BigDecimal.ONE) > 0) {
            throw new InputException("must be at most 100%, not " + text
                    + (percent ? "" : " (1 is 100%); did you mean '" + text + "%'?"));
        }
        return share.doubleValue();
    }

    private static double load(String text) {
        boolean percent = text.endsWith("%");
        String number = percent ? text.substring(0, text.length() - 1).strip() : text;
        BigDecimal load = decimal(number, "a load such as 90%", text);
        return (percent ? load.movePointLeft(2) : load).doubleValue();
    }

    private static double rate(String text) {
        String form = "a rate such as 500/s";
        Matcher other = OTHER_RATE.matcher(text);
        if (other.matches()) {
            String per = Stream.of(other.group(2), other.group(3), "s")
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow()
                    .toLowerCase(Locale.ROOT);
            throw new InputException(
                    "'" + text + "' is not a rate; did you mean '" + other.group(1) + "/" + per + "'?");
        }
        int slash = text.indexOf('/');
        if (slash < 0) {
            decimal(text, form, text);
            throw new InputException("a rate needs a unit; did you mean '" + text + "/s'?");
        }
        BigDecimal number = decimal(text.substring(0, slash).strip(), form, text);
        if (number.signum() < 0) {
            throw new InputException("a rate must not be negative: '" + text + "'");
        }
        String unit = "/" + text.substring(slash + 1).strip();
        if (!UnitTable.RATE.sizes().containsKey(unit)) {
            throw new InputException("'" + text + "' has an unknown unit; rates end in /s, /m or /h");
        }
        return UnitTable.RATE.value(number, unit);
    }

    private static double ppm(String text) {
        if (!text.endsWith("ppm") && !text.equals("0")) {
            decimal(text, "a drift such as 200ppm", text);
            throw new InputException("a drift needs a unit; did you mean '" + text + "ppm'?");
        }
        return decimal(text.replace("ppm", "").strip(), "a drift such as 200ppm", text)
                .doubleValue();
    }

    private static long wholeNumber(String text, long min, long max) {
        BigDecimal value = decimal(text, "a whole number", text);
        if (value.stripTrailingZeros().scale() > 0) {
            throw expected("a whole number", text, "");
        }
        if (value.compareTo(BigDecimal.valueOf(min)) < 0) {
            throw new InputException("must be at least " + min + ", not " + text);
        }
        if (value.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw new InputException("must be at most " + max + ", not " + text);
        }
        return value.longValueExact();
    }

    /** Nothing is rounded down to 0, which would mean no limit. */
    private static long millicores(String text) {
        boolean millis = text.matches("\\d+(\\.\\d+)?m");
        double cores = millis ? number(text.replace("m", "")) / 1e3 : number(text);
        if (cores > 1e9) {
            throw new InputException("must be at most 1000000000, not " + text);
        }
        return cores > 0 ? Math.max(1, Math.round(1e3 * cores)) : Math.round(1e3 * cores);
    }

    private static double number(String text) {
        double value = decimal(text, "a number", text).doubleValue();
        if (Double.isInfinite(value)) {
            throw new InputException("number too large: " + text);
        }
        return value;
    }

    private static BigDecimal decimal(String number, String form, String text) {
        try {
            BigDecimal value = new BigDecimal(number);
            if (number.length() <= 40 && Math.abs((long) value.scale()) < 400) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below, with the text as the user wrote it.
        }
        Numerals.advice(text).ifPresent(advice -> {
            throw new InputException(advice);
        });
        throw expected(form, text, "");
    }

    private static InputException expected(String form, String text, String hint) {
        return new InputException("expected " + form + ", found '" + text + "'" + hint);
    }
}
