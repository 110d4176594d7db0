package dev.drydock.scenario.form;

import dev.drydock.protocol.Bounds;
import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;

/**
 * Numbers, or quantities such as times, within a range.
 *
 * @param of converts a number to a value, for messages
 */
public record RangedForm<T>(Form<T> form, Bounds bounds, DoubleFunction<T> of) implements Form<T> {

    @Override
    public Optional<T> read(YamlValue value) {
        Optional<T> read = form.read(value);
        if (read.isPresent() && !bounds.contains(Bounds.number(read.get()).orElseThrow())) {
            return value.mistake("must be " + bounds.text(this::text) + ", not " + print(read.get()));
        }
        return read;
    }

    private String text(double number) {
        return String.valueOf(print(of.apply(number)));
    }

    @Override
    public Object print(T value) {
        return form.print(value);
    }

    /** Plain numbers have their range in the schema; quantities with a unit are strings there. */
    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        Map<String, Object> schema = new LinkedHashMap<>(form.schema(definitions));
        if ("integer".equals(schema.get("type")) || "number".equals(schema.get("type"))) {
            if (Double.isFinite(bounds.least())) {
                schema.put(bounds.open() ? "exclusiveMinimum" : "minimum", print(of.apply(bounds.least())));
            }
            if (Double.isFinite(bounds.most())) {
                schema.put(bounds.openAbove() ? "exclusiveMaximum" : "maximum", print(of.apply(bounds.most())));
            }
            schema.put("description", expected());
        }
        return schema;
    }

    @Override
    public String expected() {
        boolean simple = !bounds.open() && Double.isFinite(bounds.least()) && !Double.isFinite(bounds.most());
        return form.expected() + (simple ? " of at least " + text(bounds.least()) : "");
    }
}
