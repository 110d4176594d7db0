package dev.drydock.record.edn;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** What the reader did not use or had to assume, if it could change the verdict. Each topic is noted once. */
final class ReadingNotes {
    private static final int MOST_FIELDS = 8;
    private static final int MOST_SEEN = 1000;
    private static final int LONGEST = 40;

    /** Fields that say where an operation ran or what it cost, not what it did or when. */
    private static final Pattern HARMLESS =
            Pattern.compile("(node|host|server|endpoint|leader|replica|peer|member|place"
                    + "|thread|logger|trace|span|test|run)(s|id|name)?|level|severity|caller|latency.*|duration.*|elapsed.*"
                    + "|exception|stacktrace|debug|final|msg|message|comment|note|metadata|attempts?|retries");

    private final Map<String, Function<PlaceUnit, String>> sentences = new LinkedHashMap<>();
    private final Set<String> seen = new LinkedHashSet<>();
    private final List<String> fields = new ArrayList<>();

    void add(String topic, Supplier<String> sentence) {
        if (!sentences.containsKey(topic)) {
            String text = sentence.get();
            sentences.put(topic, unit -> text);
        }
    }

    /** Adds a sentence that has the place of a record between two texts. */
    void add(String topic, String before, RecordPlace place, String after) {
        sentences.putIfAbsent(topic, unit -> before + place.in(unit) + after);
    }

    /** Notes a field of a client's operation that was not used. */
    void ignores(String field) {
        if (seen.size() < MOST_SEEN
                && seen.add(field)
                && !HARMLESS.matcher(field.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""))
                        .matches()) {
            fields.add(brief(field));
        }
    }

    /** Shortens a text from the file. */
    static String brief(String text) {
        return ShortText.cut(text, LONGEST);
    }

    List<String> all(Syntax syntax, PlaceUnit unit) {
        List<String> all = new ArrayList<>();
        sentences.values().forEach(sentence -> all.add(sentence.apply(unit)));
        if (!fields.isEmpty()) {
            all.add("This ignores the " + CountText.noun(fields.size(), "field") + " "
                    + String.join(", ", fields.subList(0, Math.min(fields.size(), MOST_FIELDS)))
                    + (fields.size() > MOST_FIELDS ? " and more" : "")
                    + syntax.words("; a time, key or result must be in :time, :key or :value."));
        }
        return all;
    }
}
