package dev.drydock.jvm.grpc.channel;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** A JSON object, with numbers as gRPC's parser returns them, that notes which keys are asked for. */
final class NotedMap extends AbstractMap<String, Object> {
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final SortedSet<String> asked = new TreeSet<>();
    private boolean listed;

    NotedMap(Map<?, ?> source) {
        source.forEach((key, value) -> values.put((String) key, json(value)));
    }

    private static Object json(Object value) {
        return switch (value) {
            case Map<?, ?> map -> new NotedMap(map);
            case List<?> list -> list.stream().map(NotedMap::json).toList();
            case Number number -> number.doubleValue();
            case null, default -> value;
        };
    }

    /** Returns the content without noting anything. */
    Map<String, Object> content() {
        return Collections.unmodifiableMap(values);
    }

    /** Returns the keys that were asked for, whether it has them or not. */
    SortedSet<String> asked() {
        return asked;
    }

    boolean wasRead(String key) {
        return listed || asked.contains(key);
    }

    @Override
    public Object get(Object key) {
        asked.add(String.valueOf(key));
        return values.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null || values.containsKey(key);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        listed = true;
        return content().entrySet();
    }

    @Override
    public int size() {
        return values.size();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
