package dev.drydock.scenario.form;

import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of a fixed set of words, which editors suggest. */
record WordForm(Form<String> form, List<String> words) implements Form<String> {
    WordForm {
        words = List.copyOf(words);
    }

    @Override
    public Optional<String> read(YamlValue value) {
        return form.read(value);
    }

    @Override
    public Object print(String value) {
        return form.print(value);
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        Map<String, Object> schema = new LinkedHashMap<>(form.schema(definitions));
        schema.put("enum", words);
        return schema;
    }

    @Override
    public String expected() {
        return form.expected();
    }
}
