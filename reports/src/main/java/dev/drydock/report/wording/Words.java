package dev.drydock.report.wording;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import java.util.List;

/** Small pieces of English. */
public final class Words {
    private Words() {}

    /** Returns what a range is, in brackets after a blank: {@code (95 % CI 1.8–2.3 s)}; nothing without one. */
    public static String interval(Estimate mean, Measure.Unit unit) {
        Estimate possible =
                new Estimate(mean.value(), Math.max(0, mean.low()), mean.high(), mean.confidence(), mean.samples());
        return mean.samples() < 2 || mean.low() == mean.high()
                ? ""
                : " (" + Quantities.percent(mean.confidence()) + " CI "
                        + Quantities.interval(possible, unit).replace(" – ", "–") + ")";
    }

    /** Puts the service that a measure is about before a clause, unless it is the first one. */
    public static String owned(Measure measure, String clause) {
        return measure.owner().isEmpty() ? clause : "in " + code(measure.owner()) + ", " + clause;
    }

    /** Names a measure in a sentence, with its service if it has one. */
    public static String phrase(Measure measure) {
        return measure.traits().phrase() + (measure.owner().isEmpty() ? "" : " in " + code(measure.owner()));
    }

    /** Marks a key, a value or a name. A page shows it in code type, and a terminal as it is. */
    public static String code(String text) {
        return "`" + text + "`";
    }

    /**
     * Returns {@code `key: value`}. Several words are no value but a label from the user, which goes in quotes.
     *
     * @param key empty to leave it out
     */
    public static String setting(String key, String value) {
        return isLabel(value) ? quoted(value) : code(key.isEmpty() ? value : key + ": " + value);
    }

    static boolean isLabel(String value) {
        return value.matches("[^\\[{]* [^\\[{]*") && !value.matches("[\\d.]+ \\S{1,4}");
    }

    /** Puts a label in quotes. */
    public static String quoted(String label) {
        return "\"" + label + "\"";
    }

    /** Returns true if a value says nothing without its key. */
    public static boolean needsKey(String value) {
        return value.matches("\\d.*|true|false");
    }

    /** Lists the first three items, and counts the others. */
    public static String few(List<String> items) {
        return items.size() <= 3 ? ListText.of(items, "and") : ListText.first(items, 3, ", ");
    }

    /** Gives a clause its capital letter and full stop. */
    public static String sentence(String clause) {
        return RunOutcome.capital(clause) + ".";
    }
}
