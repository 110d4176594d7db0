package dev.drydock.cli.given;

import dev.drydock.record.files.Digest;
import dev.drydock.record.files.Gzip;
import dev.drydock.scenario.text.TreeLeaves;
import dev.drydock.scenario.text.YamlPrinter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Names of runs that are easy to distinguish in a list: {@code leader-crash-42} is the scenario as written in its file,
 * {@code leader-crash-42-preVote=false-trials=100} has other settings.
 */
public final class RunNames {
    private static final int MAX_VALUE_LENGTH = 24;
    private static final int LONGEST = 72;
    private static final int DIGEST = 6;

    private RunNames() {}

    /**
     * Builds a name from the scenario, the seed and the differences from the file.
     *
     * @param others differences from the file, such as {@code preVote=false}
     */
    public static String of(Path scenario, long seed, List<String> others) {
        String file = Gzip.plainName(String.valueOf(scenario.getFileName()));
        int dot = file.lastIndexOf('.');
        StringBuilder name = new StringBuilder(dot > 0 ? file.substring(0, dot) : file);
        name.append('-').append(seed);
        int plain = name.length();
        boolean whole = true;
        for (String other : others) {
            String fit = fit(other);
            whole &= fit.equals(other);
            if (name.length() - plain + fit.length() > LONGEST) {
                whole = false;
                break;
            }
            name.append('-').append(fit);
        }
        // A shortened name ends in a digest of the full one.
        return whole
                ? name.toString()
                : name + "-" + Digest.of(String.join("\0", others)).substring(0, DIGEST);
    }

    /** Makes a setting usable in a file name without quotes; drops its value if that is long. */
    private static String fit(String other) {
        int equals = other.indexOf('=');
        String key = equals < 0 ? other : other.substring(0, equals);
        String value = equals < 0 ? "" : other.substring(equals);
        return (value.length() > MAX_VALUE_LENGTH ? key : key + value)
                .replaceAll("[^A-Za-z0-9._=,+-]+", "_")
                .replaceAll("_+$", "");
    }

    /**
     * Converts command-line options to parts of a name: {@code --cpus 2 --plain} becomes {@code cpus=2} and {@code
     * plain}.
     */
    public static List<String> ofOptions(List<String> words) {
        List<String> parts = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith("--")) {
                parts.add(word.substring(2));
            } else {
                parts.set(parts.size() - 1, parts.getLast() + "=" + word);
            }
        }
        return parts;
    }

    /**
     * Returns the differences between two scenarios, except the seed, with keys as short as possible without ambiguity.
     *
     * @param from trees of maps, lists and values
     */
    static List<String> differences(Object from, Object to) {
        Map<String, String> before = leaves(from);
        Map<String, String> after = leaves(to);
        List<String> all = new ArrayList<>(after.keySet());
        before.keySet().stream().filter(key -> !isIn(key, after)).forEach(all::add);
        return all.stream()
                .filter(key -> !key.equals("seed") && !Objects.equals(before.get(key), after.get(key)))
                .map(key -> shortest(key, all) + "=" + after.getOrDefault(key, "none"))
                .toList();
    }

    /** Returns true if the key itself, a key below it or a key above it is a leaf. */
    private static boolean isIn(String key, Map<String, String> leaves) {
        return leaves.keySet().stream()
                .anyMatch(each -> each.equals(key) || each.startsWith(key + ".") || key.startsWith(each + "."));
    }

    private static String shortest(String key, List<String> all) {
        int from = key.lastIndexOf('.') + 1;
        while (from > 0) {
            String end = "." + key.substring(from);
            if (all.stream().filter(each -> each.endsWith(end)).count() == 1) {
                return key.substring(from);
            }
            from = key.lastIndexOf('.', from - 2) + 1;
        }
        return key;
    }

    private static Map<String, String> leaves(Object tree) {
        Map<String, String> leaves = new LinkedHashMap<>();
        TreeLeaves.of("", tree, TreeLeaves.WHOLE_LISTS)
                .forEach((path, leaf) ->
                        leaves.put(path, leaf instanceof Map || List.of().equals(leaf) ? "none" : text(leaf)));
        return leaves;
    }

    private static String text(Object value) {
        boolean plain = value instanceof List<?> list
                && list.stream().noneMatch(each -> each instanceof Map || each instanceof List);
        String text = plain
                ? ((List<?>) value).stream().map(YamlPrinter::flow).collect(Collectors.joining(","))
                : YamlPrinter.flow(value);
        return text.replace("%", "pct");
    }
}
