package dev.drydock.scenario.form;

import dev.drydock.scenario.text.Minutes;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A value that is a single word, number or text.
 *
 * @param expected for messages: {@code a duration such as 150ms}
 * @param type of the JSON Schema: string, number, integer or boolean
 * @param pattern a regular expression that texts of this form match; empty for any
 * @param parse may throw an IllegalArgumentException whose message says what is wrong with the text
 * @param print the inverse of {@code parse}: a text, a number or a boolean
 * @param unclear explains valid texts that are easily misunderstood
 */
public record ScalarForm<T>(
        String expected,
        String type,
        String pattern,
        Function<String, T> parse,
        Function<T, Object> print,
        Function<String, Optional<Unclear>> unclear)
        implements Form<T> {

    /** A form without texts that are easily misunderstood. */
    public ScalarForm(
            String expected, String type, String pattern, Function<String, T> parse, Function<T, Object> print) {
        this(expected, type, pattern, parse, print, text -> Optional.empty());
    }

    @Override
    public Optional<T> read(YamlValue value) {
        Optional<String> text = value.text();
        if (text.isEmpty()) {
            return value.mistake("expected " + expected + ", found " + value.described() + several(value));
        }
        try {
            T parsed = parse.apply(text.get().strip());
            unclear.apply(text.get().strip()).ifPresent(value::note);
            for (Minutes time : Minutes.in(text.get())) {
                if (!(parsed instanceof String)
                        && accepts(time.asMilliseconds(text.get()).strip())) {
                    value.note(time);
                }
            }
            return Optional.of(parsed);
        } catch (IllegalArgumentException e) {
            return value.mistake(String.valueOf(e.getMessage()));
        }
    }

    /** Explains how to sweep over several values when a list or range is given for a key that takes one value. */
    static String several(YamlValue value) {
        boolean range = value.under("from").isPresent() && value.under("to").isPresent();
        return range || value.elements().size() > 1
                ? "; to try several values, write sweep: { " + value.path() + ": " + value.inline() + " }"
                : "";
    }

    @Override
    public Object print(T value) {
        return print.apply(value);
    }

    /** Many keys have the same form, and trying out its parser takes time. */
    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return definitions.once(this, this::schema);
    }

    /** Texts that look like numbers, such as {@code 0.01} for 1%, are numbers for an editor. */
    private Map<String, Object> schema() {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", type);
        if (type.equals("string")) {
            if (accepts("true") && accepts("0.5")) {
                schema.put("type", List.of("string", "number", "boolean"));
            } else if (accepts("0.5")) {
                schema.put("type", List.of("string", "number"));
            } else if (accepts("7")) {
                schema.put("type", List.of("string", "integer"));
            } else if (accepts("0")) {
                schema.put("type", List.of("string", "integer"));
                schema.put("if", Map.of("type", "integer"));
                schema.put("then", zero());
            }
        }
        if (!pattern.isEmpty()) {
            schema.put("pattern", pattern);
            schema.put("patternErrorMessage", "expected " + expected);
        }
        schema.put("description", expected);
        return schema;
    }

    /** VS Code shows the message instead of its own. */
    private Map<String, Object> zero() {
        Map<String, Object> zero = new LinkedHashMap<>();
        zero.put("const", 0);
        zero.put("errorMessage", "expected " + expected);
        return zero;
    }

    private boolean accepts(String text) {
        try {
            return parse.apply(text) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
