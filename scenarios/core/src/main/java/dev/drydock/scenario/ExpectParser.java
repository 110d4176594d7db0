package dev.drydock.scenario;

import dev.drydock.record.Checks;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.form.ScalarForm;
import dev.drydock.scenario.text.MeasureSynonyms;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.verdict.Bound.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads expectations:
 *
 * <pre>
 * expectation = claim | claim "with" settings
 * claim       = check | "not" check | check "or not" | measure comparison quantity
 * check       = "linearizable" | "progress" | "complete" | "invariants"
 * measure     = name | figure "(" kind ")"            write.p99, p99(write), throughput
 * comparison  = "&lt;" | "&lt;=" | "&gt;" | "&gt;=" | "=" | "!="
 * quantity    = as in the rest of the file, in the unit of the measure
 * settings    = [key "="] value ["and" settings]     of a sweep, as tables show them
 * </pre>
 */
public final class ExpectParser {
    /** Names of the checks. */
    public static final List<String> CHECKS = Checks.EXPECTABLE;

    private static final String WITH = " with ";
    private static final Pattern SPLIT = Pattern.compile("([^<>=!]+?)\\s*(<=|>=|!=|==|<|>|=)\\s*(.*)");
    private static final Pattern EITHER = Pattern.compile("(\\S+)\\s+or\\s+not");
    private static final Pattern CONTRARY = Pattern.compile("not\\s+(\\S+)");
    private static final Pattern CALL = Pattern.compile("([A-Za-z0-9]+)\\s*\\(\\s*([^()]*?)\\s*\\)");

    private ExpectParser() {}

    /**
     * Parses one expectation.
     *
     * @throws IllegalArgumentException if the text is not an expectation, with a message for the user
     */
    public static Expect parse(String text, MeasureCatalogue measures) {
        int with = text.indexOf(WITH);
        return with < 0
                ? claim(text, measures)
                : new Expect.With(
                        text,
                        claim(text.substring(0, with).strip(), measures),
                        text.substring(with + WITH.length()).strip());
    }

    /**
     * Returns the name of a check or measure that answers a scenario.
     *
     * @throws IllegalArgumentException if there is none, with a message for the user
     */
    public static String answer(String text, MeasureCatalogue measures) {
        Optional<String> check = Nearest.to(text, CHECKS);
        if (!CHECKS.contains(text) && check.isPresent() && measures.named(text).isEmpty()) {
            throw new IllegalArgumentException("unknown check '" + text + "'; did you mean '" + check.get() + "'?");
        }
        return CHECKS.contains(text) ? text : measure(text, measures).name();
    }

    private static Expect claim(String text, MeasureCatalogue measures) {
        if (CHECKS.contains(text)) {
            return new Expect.Holds(text);
        }
        Matcher either = EITHER.matcher(text);
        if (either.matches() && CHECKS.contains(either.group(1))) {
            return new Expect.Either(either.group(1));
        }
        Matcher contrary = CONTRARY.matcher(text);
        if (contrary.matches() && CHECKS.contains(contrary.group(1))) {
            return new Expect.Fails(contrary.group(1));
        }
        Matcher matcher = SPLIT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(noComparison(text, measures));
        }
        Measure measure = measure(matcher.group(1).strip(), measures);
        Comparison comparison = Comparison.of(matcher.group(2));
        double bound = bound(measure, matcher.group(3).strip());
        return new Expect.Bound(
                text, measure, comparison, bound, measure.owner().isEmpty());
    }

    private static String noComparison(String text, MeasureCatalogue measures) {
        try {
            measure(text, measures);
        } catch (IllegalArgumentException e) {
            List<String> all = new ArrayList<>(CHECKS);
            measures.all().forEach(measure -> all.add(measure.name()));
            return "unknown expectation '" + text + "'"
                    + Nearest.to(text, all)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse("; expected a check (" + Nearest.oneOf(CHECKS)
                                    + ") or a bound such as p99(write) < 400ms");
        }
        return "'" + text + "' needs a bound, such as p99(write) < 400ms or splitVotes = 0";
    }

    /**
     * Returns the measure with this name, such as {@code write.p99} or {@code p99(write)}.
     *
     * @throws IllegalArgumentException if there is none, with a message for the user
     */
    public static Measure measure(String text) {
        return measure(text, Measures.catalogue());
    }

    /** Returns the name of a measure that may be written as a call: {@code write.p99} for {@code p99(write)}. */
    public static String plain(String text) {
        Matcher call = CALL.matcher(text);
        return call.matches() ? call.group(2) + "." + call.group(1) : text;
    }

    private static Measure measure(String text, MeasureCatalogue measures) {
        Matcher call = CALL.matcher(text);
        String name = plain(text);
        if (call.matches()) {
            String time = call.group(2).substring(call.group(2).lastIndexOf('.') + 1);
            if (!call.group(2).startsWith("from.")
                    && !Measures.SERVICE_TIMES.contains(Measures.recorded(time, Measures.SERVICE_TIMES::contains))) {
                require("figure", call.group(1), Measures.LATENCY_FIGURES);
                require("kind of operation", call.group(2), Measures.OPERATION_KINDS);
            }
        }
        Optional<Measure> measure = measures.meant(name);
        if (measure.isPresent()) {
            return measure.get();
        }
        if (name.startsWith("from.")) {
            throw new IllegalArgumentException("unknown measure '" + text + "'; after from.PLACE must come one of "
                    + String.join(", ", PlaceMeasures.plainNames()));
        }
        if (name.endsWith("." + Measures.OUTAGE)) {
            throw new IllegalArgumentException("unknown measure '" + text
                    + "'; write outage for the group, or outage.requests for a service that waits for it");
        }
        List<String> names = measures.all().stream().map(Measure::name).toList();
        throw new IllegalArgumentException(MeasureSynonyms.unknown(text, names));
    }

    private static void require(String what, String word, List<String> words) {
        if (!words.contains(word)) {
            throw new IllegalArgumentException("unknown " + what + " '" + word + "'" + Nearest.hint(word, words));
        }
    }

    private static double bound(Measure measure, String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("a bound is missing after the comparison");
        }
        return switch (measure.unit()) {
            case NANOSECONDS -> Quantity.DURATION.parse(text);
            case BYTES -> Quantity.SIZE.parse(text);
            case PER_SECOND -> scalar(Forms.RATE, text);
            case COUNT -> count(scalar(Forms.NUMBER, text));
            case SHARE -> scalar(Forms.SHARE, text);
        };
    }

    private static double count(double number) {
        if (number < 0) {
            throw new IllegalArgumentException("a bound must be at least 0, not " + Forms.plain(number));
        }
        return number;
    }

    private static double scalar(ScalarForm<Double> form, String text) {
        return form.parse().apply(text);
    }
}
