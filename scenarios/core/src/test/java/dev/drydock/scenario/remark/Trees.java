package dev.drydock.scenario.remark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** YAML as maps, lists and values that are never modified. A path is a list of keys and of indices, as texts. */
public final class Trees {
    private Trees() {}

    static Object parse(String yaml) {
        return new Load(LoadSettings.builder()
                        .setSchema(new CoreSchema())
                        .setMaxAliasesForCollections(Integer.MAX_VALUE)
                        .build())
                .loadFromString(yaml);
    }

    static Object read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the entries of a map or, by index, the elements of a list; nothing for other values. */
    static Map<String, Object> children(Object tree) {
        Map<String, Object> children = new LinkedHashMap<>();
        if (tree instanceof Map<?, ?> map) {
            map.forEach((key, value) -> children.put(key.toString(), value));
        } else if (tree instanceof List<?> list) {
            list.forEach(element -> children.put(String.valueOf(children.size()), element));
        }
        return children;
    }

    static List<String> texts(Object list) {
        return children(list).values().stream().map(Object::toString).toList();
    }

    public static List<String> path(String dotted) {
        return dotted.isEmpty() ? List.of() : List.of(dotted.split("\\.", -1));
    }

    static List<String> below(List<String> path, String step) {
        List<String> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }

    /** Returns the value at a path; null if there is none. */
    public static Object at(Object tree, List<String> path) {
        Object value = tree;
        for (String step : path) {
            value = children(value).get(step);
        }
        return value;
    }

    /** Returns the tree with another value at a path, or without one for null. Missing maps are created. */
    public static Object with(Object tree, List<String> path, Object value) {
        if (path.isEmpty()) {
            return value;
        }
        if (value == null && at(tree, path) == null) {
            return tree;
        }
        Map<String, Object> children = children(tree);
        children.compute(path.getFirst(), (step, old) -> with(old, path.subList(1, path.size()), value));
        return tree instanceof List ? List.copyOf(children.values()) : children;
    }
}
