package dev.drydock.scenario.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values of a map by key, from which the value of the whole map is built. A key that was left out has its default,
 * or no value.
 */
public final class MapOf {
    private final Map<String, Object> values;

    private final Set<String> written;

    MapOf(Map<String, Object> values, Set<String> written) {
        this.values = values;
        this.written = written;
    }

    /** True if the key is in the map, rather than left to its default. */
    public boolean isWritten(String key) {
        return written.contains(key);
    }

    /** Returns the value of a key that is required or has a default. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The key's form made the value.
    public <T> T the(String key) {
        return (T) values.get(key);
    }

    /** Returns the value of an optional key. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The key's form made the value.
    public <T> Optional<T> maybe(String key) {
        return Optional.ofNullable((T) values.get(key));
    }

    /** True if any of these keys has a value. */
    public boolean hasAny(List<String> keys) {
        return keys.stream().anyMatch(values::containsKey);
    }

    /** Returns these values and the defaults of further keys. */
    MapOf withDefaults(List<? extends Key<?, ?>> keys) {
        Map<String, Object> all = new LinkedHashMap<>(values);
        keys.forEach(key -> key.whenAbsent().ifPresent(value -> all.put(key.name(), value)));
        return new MapOf(all, written);
    }
}
