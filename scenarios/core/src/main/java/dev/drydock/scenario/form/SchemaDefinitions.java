package dev.drydock.scenario.form;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The shared {@code definitions} of a JSON Schema. */
public final class SchemaDefinitions {
    private final Map<String, Object> definitions = new LinkedHashMap<>();
    private final Map<Form<?>, Map<String, Object>> known = new HashMap<>();

    /**
     * Returns a reference to the schema of a form, which is defined once under this name. The reference is wrapped
     * because draft 7 ignores everything beside a {@code $ref}, and descriptions and defaults may be put there.
     */
    public Map<String, Object> reference(String name, Form<?> form) {
        if (!definitions.containsKey(name)) {
            definitions.put(name, Map.of());
            definitions.put(name, form.schema(this));
        }
        return Map.of("allOf", List.of(Map.of("$ref", "#/definitions/" + name)));
    }

    /** Returns the schema of a form, which is made once and must not be changed. */
    Map<String, Object> once(Form<?> form, Supplier<Map<String, Object>> schema) {
        return known.computeIfAbsent(form, any -> Collections.unmodifiableMap(schema.get()));
    }

    /** All definitions, in the order in which they were first referenced. */
    public Map<String, Object> all() {
        return definitions;
    }
}
