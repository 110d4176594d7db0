package dev.drydock.report.json;

import dev.drydock.record.Json;
import dev.drydock.report.text.JsonMap;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Describes what {@link JsonTree} makes of records, as JSON Schema (draft 7). Objects allow further keys, because later
 * versions may add some.
 */
public final class JsonSchema {
    private static final Map<Class<?>, String> PLAIN = Map.ofEntries(
            Map.entry(String.class, "string"),
            Map.entry(boolean.class, "boolean"),
            Map.entry(Boolean.class, "boolean"),
            Map.entry(int.class, "integer"),
            Map.entry(Integer.class, "integer"),
            Map.entry(OptionalInt.class, "integer"),
            Map.entry(long.class, "integer"),
            Map.entry(Long.class, "integer"),
            Map.entry(OptionalLong.class, "integer"),
            Map.entry(double.class, "number"),
            Map.entry(Double.class, "number"),
            Map.entry(OptionalDouble.class, "number"),
            Map.entry(BigDecimal.class, "number"));

    private static final Set<Class<?>> OPTIONAL =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private final Map<String, Object> definitions = new LinkedHashMap<>();
    private final Map<String, Class<?>> named = new HashMap<>();

    /** Types without a name that are being described in place. */
    private Set<Class<?>> open = new HashSet<>();

    private JsonSchema() {}

    /**
     * Returns the keywords {@code anyOf} and {@code definitions} for a document of one of these types.
     *
     * @throws IllegalArgumentException if a component has a type that cannot be written as JSON
     */
    public static Map<String, Object> of(List<Class<?>> forms) {
        JsonSchema schema = new JsonSchema();
        return JsonMap.of("anyOf", forms.stream().map(schema::used).toList(), "definitions", schema.definitions);
    }

    /** Returns a reference to a record or sealed type or, if it has no name, its description. */
    private Map<String, Object> used(Class<?> type) {
        Json json = type.getAnnotation(Json.class);
        if (json == null || json.name().isEmpty()) {
            if (!open.add(type)) {
                throw new IllegalArgumentException(
                        type.getName() + " contains itself, so it must have a name: add @Json(name = ...)");
            }
            Map<String, Object> schema = described(type, json);
            open.remove(type);
            return schema;
        }
        Class<?> known = named.putIfAbsent(json.name(), type);
        if (known == null) {
            Set<Class<?>> around = open;
            open = new HashSet<>();
            // Reserves the place, so that a definition comes before those of its parts.
            definitions.put(json.name(), null);
            definitions.put(json.name(), described(type, json));
            open = around;
        } else if (known != type) {
            throw new IllegalArgumentException("the types of one output must have different names, but "
                    + known.getName() + " and " + type.getName() + " are both '" + json.name() + "'");
        }
        return JsonMap.of("$ref", "#/definitions/" + json.name());
    }

    private Map<String, Object> described(Class<?> type, Json json) {
        String description = json == null ? "" : json.value();
        if (!type.isRecord()) {
            List<?> forms =
                    Arrays.stream(type.getPermittedSubclasses()).map(this::used).toList();
            return JsonMap.filled("description", description, "anyOf", forms);
        }
        Members members = new Members();
        members.add(type, true);
        return JsonMap.filled(
                "type", "object",
                "description", description,
                "properties", members.properties,
                "required", members.required,
                "additionalProperties", members.others);
    }

    /** The keys of one object. */
    private final class Members {
        private final Map<String, Object> properties = new LinkedHashMap<>();
        private final List<String> required = new ArrayList<>();
        private Object others;

        /** @param always false if the whole record may be absent */
        void add(Class<?> record, boolean always) {
            Tag.of(record).ifPresent(tag -> add(tag.key(), JsonMap.of("type", "string", "const", tag.value()), always));
            for (Key key : Key.of(record)) {
                Type type = present(key.component().getGenericType());
                if (!key.isInline()) {
                    add(key.name(), property(key), always && isRequired(key));
                } else if (type instanceof Class<?> inner && inner.isRecord()) {
                    add(inner, always && isRequired(key));
                } else if (type instanceof ParameterizedType map && is(map, Map.class)) {
                    others = value(map.getActualTypeArguments()[1], key);
                } else {
                    throw refused(key, "a record or a map, because it is inline");
                }
            }
        }

        private void add(String name, Object schema, boolean isRequired) {
            if (properties.put(name, schema) != null) {
                throw new IllegalArgumentException(
                        "the keys of an object must differ, but '" + name + "' occurs twice in " + properties.keySet());
            }
            if (isRequired) {
                required.add(name);
            }
        }
    }

    private static boolean isRequired(Key key) {
        boolean mayBeAbsent =
                key.omitsEmpty() || (OPTIONAL.contains(key.component().getType()) && !key.isNullable());
        return !mayBeAbsent && (key.json() == null || key.json().required());
    }

    private Map<String, Object> property(Key key) {
        Map<String, Object> schema = value(key.component().getGenericType(), key);
        Json json = key.json();
        if (json == null) {
            return schema;
        }
        List<?> values = "integer".equals(schema.get("type"))
                ? Arrays.stream(json.oneOf()).map(Long::valueOf).toList()
                : List.of(json.oneOf());
        if (values.size() == 1) {
            schema.put("const", values.getFirst());
        } else if (!values.isEmpty()) {
            schema.put("enum", values);
        }
        if (json.nullable()) {
            schema = orNull(schema);
        }
        if (!json.value().isEmpty()) {
            // Draft 7 ignores whatever is beside a reference.
            schema = schema.containsKey("$ref") ? JsonMap.of("allOf", List.of(schema)) : schema;
            schema.put("description", json.value());
        }
        return schema;
    }

    private static Map<String, Object> orNull(Map<String, Object> schema) {
        if (!schema.containsKey("type") || schema.containsKey("const")) {
            return JsonMap.of("anyOf", List.of(schema, Map.of("type", "null")));
        }
        schema.put("type", List.of(schema.get("type"), "null"));
        if (schema.get("enum") instanceof List<?> values) {
            List<Object> all = new ArrayList<>(values);
            all.add(null);
            schema.put("enum", all);
        }
        return schema;
    }

    private Map<String, Object> value(Type declared, Key key) {
        return switch (present(declared)) {
            case ParameterizedType list when is(list, Collection.class) -> array(list.getActualTypeArguments()[0], key);
            case ParameterizedType map
            when is(map, Map.class) ->
                JsonMap.of("type", "object", "additionalProperties", value(map.getActualTypeArguments()[1], key));
            case Class<?> type when PLAIN.containsKey(type) -> JsonMap.of("type", PLAIN.get(type));
            case Class<?> type when type == long[].class || type == double[].class -> array(type.componentType(), key);
            case Class<?> type
            when type.isEnum() ->
                JsonMap.of(
                        "type",
                        "string",
                        "enum",
                        Arrays.stream(type.getEnumConstants())
                                .map(constant -> key.spelled((Enum<?>) constant))
                                .toList());
            case Class<?> type when type.isRecord() || type.isSealed() -> used(type);
            default -> throw refused(key, "made of texts, numbers, booleans, enums, lists, maps and records");
        };
    }

    private Map<String, Object> array(Type item, Key key) {
        return JsonMap.of("type", "array", "items", value(item, key));
    }

    /** Returns the type inside an {@code Optional}, and any other as it is. */
    private static Type present(Type type) {
        return type instanceof ParameterizedType outer && is(outer, Optional.class)
                ? outer.getActualTypeArguments()[0]
                : type;
    }

    private static boolean is(ParameterizedType type, Class<?> kind) {
        return kind.isAssignableFrom((Class<?>) type.getRawType());
    }

    private static IllegalArgumentException refused(Key key, String wanted) {
        return new IllegalArgumentException(key.component().getDeclaringRecord().getName() + "."
                + key.component().getName() + " must be " + wanted + ", not "
                + key.component().getGenericType().getTypeName());
    }
}
