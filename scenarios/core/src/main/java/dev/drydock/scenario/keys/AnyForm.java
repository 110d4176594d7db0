package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.YamlValue;
import java.util.Map;
import java.util.Optional;

/** Any value, unchanged; it is checked where it is used. */
record AnyForm() implements Form<Object> {

    @Override
    public Optional<Object> read(YamlValue value) {
        return value.isNothing() ? value.mistake("has no value" + value.commentAdvice()) : Optional.of(value.plain());
    }

    @Override
    public Object print(Object value) {
        return value;
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return Map.of();
    }

    @Override
    public String expected() {
        return "a value";
    }
}
