package dev.drydock.scenario.recount;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the private state of the model, for what no witness reports. */
final class Fields {

    private static final Map<Class<?>, Map<String, Field>> KNOWN = new ConcurrentHashMap<>();

    private Fields() {}

    /** Follows a path of fields; null if one of them is null or empty. */
    static Object read(Object from, String... path) {
        Object at = from;
        for (int i = 0; i < path.length && at != null; i++) {
            try {
                at = of(at, path[i]).get(at);
            } catch (IllegalAccessException e) {
                throw new LinkageError(path[i], e);
            }
            at = at instanceof Optional<?> optional ? optional.orElse(null) : at;
        }
        return at;
    }

    static Field of(Object owner, String name) {
        return Objects.requireNonNull(
                KNOWN.computeIfAbsent(owner.getClass(), Fields::all).get(name),
                () -> owner.getClass() + " has no field " + name);
    }

    private static Map<String, Field> all(Class<?> type) {
        Map<String, Field> fields = type.equals(Object.class) ? new HashMap<>() : all(type.getSuperclass());
        for (Field field : type.getDeclaredFields()) {
            if (field.trySetAccessible()) {
                fields.put(field.getName(), field);
            }
        }
        return fields;
    }
}
