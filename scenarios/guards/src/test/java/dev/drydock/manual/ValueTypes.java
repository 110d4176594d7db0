package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;

import dev.drydock.scenario.form.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the types of values that have no keys.
 *
 * @param page where the shared types are described; empty for the page that is being written
 */
record ValueTypes(String page) {
    static final String VALUES = "Values";
    static final String TIMES = "Times";

    private static final Pattern QUANTITY =
            Pattern.compile("expected an? (duration|share|rate|size) such as [^ ,]+( or 0.01)?");
    private static final Map<String, String> DEFINED = Map.of("nodes", "nodes", "servers of a service", "servers");

    /** Describes the shared types, except times. */
    static void write(Markdown page, Map<String, Schema> definitions) {
        page.heading(2, VALUES);
        page.table(
                List.of("type", "is written as"),
                List.of(
                        List.of("duration", units(Quantity.DURATION) + "; also `1m30s`"),
                        List.of(
                                "time",
                                "a duration, a range or a distribution: see " + Markdown.link(TIMES, "", TIMES)),
                        List.of("rate", "`500/s`, with `/s`, `/m` or `/h`"),
                        List.of("share", "`1%` or `0.01`"),
                        List.of("size", units(Quantity.SIZE)),
                        List.of("bandwidth", units(Quantity.BANDWIDTH)),
                        List.of("byte rate", units(Quantity.BYTE_RATE)),
                        List.of("nodes", Markdown.text(definitions.get("nodes").text("description"))),
                        List.of("servers", "a name such as `s3`, a zone, `all`, `3 of all`, or a list")));
    }

    private static String units(Quantity quantity) {
        return code(quantity.example()) + ", with "
                + Markdown.oneOf(
                        quantity.units().keySet().stream().map(Markdown::code).toList());
    }

    String of(Schema value) {
        if (value.reference().isPresent()) {
            String name = value.reference().get();
            return name.equals("time") ? Markdown.link(name, page, TIMES) : shared(defined(name));
        }
        if (value.get("enum").isPresent()) {
            return Markdown.oneOf(
                    value.list("enum").stream().map(Markdown::code).toList());
        }
        if (value.get("patternErrorMessage").isPresent()) {
            return patterned(value.text("patternErrorMessage"));
        }
        List<?> types = value.list("type");
        if (types.contains("string")) {
            return value.get("pattern").isPresent() ? "number or percentage" : "text";
        }
        if (types.contains("integer") || types.contains("number")) {
            return (types.contains("number") ? "number" : "whole number") + bounds(value);
        }
        if (types.contains("boolean")) {
            return "`true` or `false`";
        }
        return types.isEmpty() ? "any value" : "map";
    }

    private static String defined(String name) {
        if (!DEFINED.containsKey(name)) {
            throw new IllegalStateException("the reference must have a section or a type for the form '" + name + "'");
        }
        return DEFINED.get(name);
    }

    private String patterned(String message) {
        Matcher quantity = QUANTITY.matcher(message);
        if (quantity.matches()) {
            return shared(quantity.group(1));
        }
        if (message.endsWith(Quantity.BANDWIDTH.example())) {
            return shared("bandwidth");
        }
        return message.endsWith(Quantity.BYTE_RATE.example())
                ? shared("byte rate")
                : Markdown.text(message.replaceFirst("expected (an? )?", ""));
    }

    private String shared(String type) {
        return Markdown.link(type, page, VALUES);
    }

    private static String bounds(Schema number) {
        List<String> bounds = new ArrayList<>();
        number.get("minimum").ifPresent(bound -> bounds.add(" ≥ " + bound));
        number.get("exclusiveMinimum").ifPresent(bound -> bounds.add(" &gt; " + bound));
        number.get("maximum").ifPresent(bound -> bounds.add(" ≤ " + bound));
        number.get("exclusiveMaximum").ifPresent(bound -> bounds.add(" &lt; " + bound));
        return String.join(",", bounds);
    }
}
