package dev.drydock.report.json;

import dev.drydock.record.Json;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.text.PrettyJson;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Turns records into the maps and lists that {@link JsonText} writes, as {@link Json} says. It looks at values, not at
 * declared types, so that it needs little reflection in the lab page.
 */
public final class JsonTree {
    private final Map<Class<?>, Shape> shapes = new HashMap<>();

    private JsonTree() {}

    private record Shape(Optional<Tag> tag, List<Key> keys) {}

    /** Returns the keys of a record with their values, in a map that the caller may change. */
    public static Map<String, Object> of(Record record) {
        return new JsonTree().object(record);
    }

    /** Returns a record as indented JSON, without a line break at the end. */
    public static String text(Record record) {
        return PrettyJson.of(of(record));
    }

    private Map<String, Object> object(Object record) {
        Shape shape = shapes.computeIfAbsent(record.getClass(), type -> new Shape(Tag.of(type), Key.of(type)));
        Map<String, Object> object = new LinkedHashMap<>();
        shape.tag().ifPresent(tag -> object.put(tag.key(), tag.value()));
        for (Key key : shape.keys()) {
            Object given = read(record, key);
            Object value = tree(given, key);
            boolean absent = given != null && value == null && !key.isNullable();
            if (absent || (key.omitsEmpty() && isEmpty(value))) {
                continue;
            }
            if (key.isInline()) {
                ((Map<?, ?>) value).forEach((name, each) -> object.put(name.toString(), each));
            } else {
                object.put(key.name(), value);
            }
        }
        return object;
    }

    private static Object read(Object record, Key key) {
        Method accessor = key.component().getAccessor();
        try {
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read " + key.name() + " of " + record.getClass().getName(), e);
        }
    }

    /** Returns null for an empty optional. */
    private Object tree(Object value, Key key) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> tree(optional.orElse(null), key);
            case OptionalInt number -> number.isPresent() ? number.getAsInt() : null;
            case OptionalLong number -> number.isPresent() ? number.getAsLong() : null;
            case OptionalDouble number -> number.isPresent() ? number.getAsDouble() : null;
            case Enum<?> constant -> key.spelled(constant);
            case Record record -> object(record);
            case Map<?, ?> map -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                map.forEach((name, each) -> entries.put(name, tree(each, key)));
                yield entries;
            }
            case Collection<?> list -> {
                List<Object> items = new ArrayList<>();
                list.forEach(each -> items.add(tree(each, key)));
                yield items;
            }
            default -> value;
        };
    }

    private static boolean isEmpty(Object tree) {
        return Boolean.FALSE.equals(tree) || JsonMap.isEmpty(tree);
    }
}
