package dev.drydock.report.json;

import dev.drydock.record.Json;
import java.util.Locale;
import java.util.Optional;

/** The key and value that tell a record apart from the others of its sealed type. */
record Tag(String key, String value) {
    /** Returns the tag of a record; empty unless it belongs to a sealed type with a {@link Json#tag}. */
    static Optional<Tag> of(Class<?> record) {
        return key(record).map(key -> new Tag(key, value(record)));
    }

    private static Optional<String> key(Class<?> type) {
        for (Class<?> above : type.getInterfaces()) {
            Json json = above.getAnnotation(Json.class);
            Optional<String> key = json == null || json.tag().isEmpty() ? key(above) : Optional.of(json.tag());
            if (key.isPresent()) {
                return key;
            }
        }
        return Optional.empty();
    }

    private static String value(Class<?> record) {
        Json json = record.getAnnotation(Json.class);
        return json == null || json.name().isEmpty()
                ? record.getSimpleName()
                        .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                        .toLowerCase(Locale.ROOT)
                : json.name();
    }
}
