package dev.drydock.report.json;

import dev.drydock.record.Json;
import dev.drydock.record.Json.Spelling;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A component of a record as a key of JSON.
 *
 * @param json its annotation; null if it has none
 */
record Key(RecordComponent component, Json json) {
    static List<Key> of(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .map(component -> new Key(component, component.getAnnotation(Json.class)))
                .toList();
    }

    String name() {
        return json == null || json.name().isEmpty() ? component.getName() : json.name();
    }

    boolean omitsEmpty() {
        return json != null && json.omitEmpty();
    }

    boolean isNullable() {
        return json != null && json.nullable();
    }

    boolean isInline() {
        return json != null && json.inline();
    }

    String spelled(Enum<?> constant) {
        return json != null && json.spelling() == Spelling.AS_DECLARED
                ? constant.name()
                : constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
