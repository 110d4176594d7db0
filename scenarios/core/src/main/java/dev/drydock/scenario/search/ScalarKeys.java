package dev.drydock.scenario.search;

import dev.drydock.record.Amount;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.TreeLeaves;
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
        TreeLeaves.of("", tree, MOST_ELEMENTS).forEach((path, leaf) -> {
            if (!(leaf instanceof Map)) {
                values.put(path, String.valueOf(leaf));
            }
        });
        return values;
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
