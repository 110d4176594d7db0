package dev.drydock.report.text;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Makes maps for {@link JsonText} from names and values in turn. */
public final class JsonMap {
    private JsonMap() {}

    /** Returns a map in the given order; values may be null. */
    public static Map<String, Object> of(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    /** Like {@link #of}, but without values that are null or empty. */
    public static Map<String, Object> filled(Object... namesAndValues) {
        Map<String, Object> map = of(namesAndValues);
        map.values().removeIf(JsonMap::isEmpty);
        return map;
    }

    /** Returns true for null, and for a text, list or map with nothing in it. */
    public static boolean isEmpty(Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Collection<?> list -> list.isEmpty();
            case Map<?, ?> map -> map.isEmpty();
            default -> false;
        };
    }
}
