package dev.drydock.scenario.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the leaves of a tree in order, with paths such as {@code faults[0].at}. */
public final class TreeLeaves {
    /** As the number of elements, it makes each list one leaf. */
    public static final int WHOLE_LISTS = 0;

    private TreeLeaves() {}

    /**
     * Returns the leaves of maps, lists and values by their paths. An empty map is a leaf.
     *
     * @param path that of the tree; may be empty
     * @param elements max number that are read of each list
     */
    public static Map<String, Object> of(String path, Object tree, int elements) {
        Map<String, Object> leaves = new LinkedHashMap<>();
        if (tree instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, part) ->
                    leaves.putAll(of(path.isEmpty() ? key.toString() : path + "." + key, part, elements)));
        } else if (tree instanceof List<?> list && elements != WHOLE_LISTS) {
            for (int i = 0; i < Math.min(list.size(), elements); i++) {
                leaves.putAll(of(path + "[" + i + "]", list.get(i), elements));
            }
        } else {
            leaves.put(path, tree);
        }
        return leaves;
    }

    /** Returns the scalars of a file at or below a value, from at most this many elements of each list. */
    public static Stream<YamlValue> scalars(YamlValue value, int elements) {
        return value.isScalar() ? Stream.of(value) : parts(value, elements).flatMap(part -> scalars(part, elements));
    }

    /** Returns the entries of a map, or at most this many elements of a list. */
    public static Stream<YamlValue> parts(YamlValue value, int elements) {
        return Stream.concat(
                value.entries().values().stream(), value.elements().stream().limit(elements));
    }
}
