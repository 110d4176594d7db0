package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The values to try for one key: a list, a range, or a map from names to values. Tables show the names instead of the
 * values.
 */
record SweptForm() implements Form<Object> {
    private static final List<String> AMOUNT = List.of("string", "number");
    private static final Form<List<Object>> VALUES = new ListForm<>(new AnyForm(), false);
    private static final Form<Map<String, Object>> NAMED = new MapForm<>("names", new AnyForm());

    @Override
    public Optional<Object> read(YamlValue value) {
        if (value.isMap()) {
            return NAMED.read(value).map(Function.identity());
        }
        return value.isList()
                ? VALUES.read(value).map(Function.identity())
                : value.mistake("expected " + expected() + ", found " + value.described());
    }

    @Override
    public Object print(Object value) {
        return value;
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return Map.of("anyOf", List.of(VALUES.schema(definitions), range(), NAMED.schema(definitions)));
    }

    private static Map<String, Object> range() {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("from", amount(AMOUNT, "The first value, such as 5%."));
        keys.put("to", amount(AMOUNT, "The upper limit, such as 100%."));
        keys.put("step", amount(AMOUNT, "The difference between values, such as 5%."));
        keys.put("factor", amount("number", "Instead of a step: the factor between values."));
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", "object");
        schema.put("properties", keys);
        schema.put("required", List.of("from", "to"));
        schema.put("additionalProperties", false);
        return schema;
    }

    private static Map<String, Object> amount(Object type, String about) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", type);
        schema.put("description", about);
        return schema;
    }

    @Override
    public String expected() {
        return "a list of values to try, a range such as { from: 10%, to: 90%, step: 10% }, or a map from names to values";
    }
}
