package dev.drydock.scenario.search;

import dev.drydock.record.Amount;
import dev.drydock.scenario.text.Nearest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The keys of a scenario that have a single value. */
final class ScalarKeys {
    private static final int MOST_SUGGESTED = 4;

    /** Max number of elements of a list that are looked at; data files are long lists. */
    private static final int MOST_ELEMENTS = 1_000;

    private ScalarKeys() {}

    /**
     * Returns the values by their paths.
     *
     * @param tree maps, lists and values
     */
    static Map<String, String> of(Object tree) {
        Map<String, String> values = new LinkedHashMap<>();
        collect("", tree, values);
        return values;
    }

    private static void collect(String path, Object tree, Map<String, String> values) {
        if (tree instanceof Map<?, ?> map) {
            map.forEach((key, value) -> collect(path.isEmpty() ? key.toString() : path + "." + key, value, values));
        } else if (tree instanceof List<?> list) {
            for (int i = 0; i < Math.min(list.size(), MOST_ELEMENTS); i++) {
                collect(path + "[" + i + "]", list.get(i), values);
            }
        } else {
            values.put(path, String.valueOf(tree));
        }
    }

    /** Returns words that suggest keys with a number: those that end like the given one, are below it, or differ by a slip. */
    static Optional<String> hint(String key, Object tree) {
        List<String> numeric = of(tree).entrySet().stream()
                .filter(each -> !each.getKey().startsWith("sweep.")
                        && Amount.parse(each.getValue()).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        List<String> meant = numeric.stream()
                .filter(path -> path.endsWith("." + key) || path.startsWith(key + ".") || isSlip(key, path))
                .limit(MOST_SUGGESTED)
                .map(path -> "'" + path + "'")
                .toList();
        return meant.isEmpty() || numeric.contains(key)
                ? Optional.empty()
                : Optional.of("; did you mean " + Nearest.oneOf(meant) + "?");
    }

    private static boolean isSlip(String key, String path) {
        String[] typed = key.split("\\.", -1);
        String[] known = path.split("\\.", -1);
        return typed.length == known.length
                && IntStream.range(0, typed.length)
                                .filter(i -> !typed[i].equals(known[i]))
                                .count()
                        == 1
                && IntStream.range(0, typed.length)
                        .allMatch(i -> Nearest.to(typed[i], List.of(known[i])).isPresent());
    }
}
