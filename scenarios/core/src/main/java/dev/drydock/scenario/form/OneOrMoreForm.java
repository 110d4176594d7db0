package dev.drydock.scenario.form;

import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One value, or a non-empty list without duplicates. A list of one is printed as the value itself. */
public record OneOrMoreForm<T>(Form<T> element) implements Form<List<T>> {

    @Override
    public Optional<List<T>> read(YamlValue value) {
        Optional<List<T>> read = list().read(value);
        if (read.isPresent() && read.get().isEmpty()) {
            return value.mistake("the list is empty; expected " + expected());
        }
        if (read.isPresent()
                && read.get().stream().distinct().count() < read.get().size()) {
            return value.mistake("must not contain duplicates");
        }
        return read;
    }

    @Override
    public Object print(List<T> value) {
        return value.size() == 1 ? element.print(value.get(0)) : list().print(value);
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return list().schema(definitions);
    }

    @Override
    public String expected() {
        return element.expected() + ", or a list of them";
    }

    private ListForm<T> list() {
        return new ListForm<>(element, true);
    }
}
