package dev.drydock.scenario.remark;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One key with two values, and the circumstances under which they should give different results.
 *
 * <p>A file of cases is a list of maps with these keys:
 *
 * <ul>
 *   <li>{@code cases}: values by path, as with {@code --set}. {@code 1s -> 2s} marks a key to change, {@code -> 2s} one
 *       to add. Each mark is tried alone.
 *   <li>{@code under}: a path that all paths of the cases continue.
 *   <li>{@code given}: values by path that all cases share. A path that ends with {@code ?} is only set in a setting
 *       that has its section.
 *   <li>{@code needs}: paths that the keys depend on. Each is also removed in turn.
 * </ul>
 *
 * @param values by path, in order, with all marks
 * @param path of the key
 * @param before null if the key is absent at first
 */
public record KeyCase(Map<String, Object> values, List<String> needs, List<String> path, Object before, Object after) {
    /** Has the settings, the cases and their data files; valid in every module beside this one. */
    public static final Path FOLDER = Path.of("../core/src/test/resources/effects");

    private static final String MARK = "-> ";

    /** Sections that a case never adds, because that would turn one setting into another. */
    private static final Map<String, String> SECTIONS = Map.of(
            "nodes.group", "nodes.group",
            "services", "services",
            "queues.jobs", "queues.jobs",
            "nodes.containers", "nodes.containers",
            "nodes.orchestrator", "nodes.containers");

    /** Returns cases for all keys of the schema. */
    public static List<KeyCase> all() {
        return Stream.of("group", "services", "containers", "discovery", "connections", "probes", "queues", "shards")
                .flatMap(name -> in(FOLDER.resolve(name + ".cases.yaml")).stream())
                .toList();
    }

    /** Returns the kinds of scenario in which keys are tried, by name. */
    public static Map<String, Object> settings() {
        Map<String, Object> settings = Trees.children(Trees.read(FOLDER.resolve("settings.yaml")));
        settings.replaceAll((name, values) -> {
            Object tree = Map.of("scenario", name, "duration", "2s");
            for (Map.Entry<String, Object> value : Trees.children(values).entrySet()) {
                tree = Trees.with(tree, Trees.path(value.getKey()), value.getValue());
            }
            return tree;
        });
        return settings;
    }

    private static List<KeyCase> in(Path file) {
        List<KeyCase> cases = new ArrayList<>();
        for (Object entry : Trees.children(Trees.read(file)).values()) {
            Map<String, Object> parts = Trees.children(entry);
            String under = parts.getOrDefault("under", "").toString();
            for (Object each : Trees.children(parts.get("cases")).values()) {
                Map<String, Object> values = Trees.children(parts.get("given"));
                Map<String, Object> own = byPath(under, each);
                values.keySet().removeAll(own.keySet());
                values.putAll(own);
                List<String> needs = Trees.texts(parts.get("needs"));
                own.forEach((path, value) -> addMarks(values, needs, Trees.path(path), value, cases));
            }
        }
        return cases;
    }

    private static Map<String, Object> byPath(String under, Object written) {
        if (written instanceof List) {
            return Map.of(under, written);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        Trees.children(written)
                .forEach((path, value) -> values.put(under.isEmpty() ? path : under + "." + path, value));
        return values;
    }

    private static void addMarks(
            Map<String, Object> values, List<String> needs, List<String> path, Object value, List<KeyCase> cases) {
        if (value instanceof String text && text.contains(MARK)) {
            Object after = Trees.parse(text.substring(text.indexOf(MARK) + MARK.length()));
            cases.add(new KeyCase(values, needs, path, unmarked(text), after));
        }
        Trees.children(value).forEach((step, child) -> addMarks(values, needs, Trees.below(path, step), child, cases));
    }

    private static Object unmarked(Object value) {
        if (value instanceof String text && text.contains(MARK)) {
            return Trees.parse(text.substring(0, text.indexOf(MARK)));
        }
        Object plain = value;
        for (Map.Entry<String, Object> child : Trees.children(value).entrySet()) {
            plain = child.getValue() == null
                    ? plain
                    : Trees.with(plain, List.of(child.getKey()), unmarked(child.getValue()));
        }
        return plain;
    }

    /** The path without indices. */
    public String key() {
        return path.stream().filter(step -> !step.matches("\\d+")).collect(Collectors.joining("."));
    }

    /** True if the setting has the sections that this case adds keys to. */
    public boolean fits(Object setting) {
        return values.keySet().stream()
                .filter(each -> !each.endsWith("?"))
                .allMatch(each -> SECTIONS.entrySet().stream()
                        .noneMatch(section -> each.startsWith(section.getKey())
                                && Trees.at(setting, Trees.path(section.getValue())) == null));
    }

    /** Returns the scenario of this case in a setting, before the key is changed. */
    public Object in(Object setting) {
        Object tree = setting;
        for (Map.Entry<String, Object> value : values.entrySet()) {
            List<String> at = Trees.path(value.getKey().replace("?", ""));
            if (!value.getKey().endsWith("?") || Trees.at(setting, section(at)) != null) {
                tree = Trees.with(tree, at, unmarked(value.getValue()));
            }
        }
        return tree;
    }

    private static List<String> section(List<String> path) {
        if (!path.getFirst().equals("nodes")) {
            return path.subList(0, 1);
        }
        return List.of("nodes", path.get(1).equals("containers") ? "containers" : "group");
    }

    /** Returns a tree with nothing but the key, for each of its values. */
    List<Object> alone() {
        return List.of(alone(0, before == null ? after : before), alone(0, after));
    }

    private Object alone(int depth, Object value) {
        if (depth == path.size()) {
            return value;
        }
        Object rest = alone(depth + 1, value);
        return path.get(depth).matches("\\d+") ? List.of(rest) : Map.of(path.get(depth), rest);
    }

    @Override
    public String toString() {
        return String.join(".", path) + ": " + (before == null ? "" : before + " ") + MARK + after;
    }
}
