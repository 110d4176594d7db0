package dev.drydock.scenario.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The values of a map by key, from which the value of the whole map is built. A key that was left out has its default,
 * or no value.
 */
public final class MapOf {
    private final Map<String, Object> values;

    MapOf(Map<String, Object> values) {
        this.values = values;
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
}
