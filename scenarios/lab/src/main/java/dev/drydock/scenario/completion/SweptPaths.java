package dev.drydock.scenario.completion;

import dev.drydock.scenario.text.KeyPath;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The paths of keys that {@code sweep} can name. */
final class SweptPaths {
    private static final int MOST = 300;

    private SweptPaths() {}

    /** Returns the paths of the keys in the file, and of all keys that can follow what was typed. */
    static Set<String> after(String typed, LooseNode root, KeySchema schema) {
        Set<String> paths = new LinkedHashSet<>();
        root.entries.forEach(entry -> addAll(entry, "", paths));
        paths.removeIf(path -> List.of("scenario", "about", "sweep", "expect").contains(path));
        int dot = typed.lastIndexOf('.');
        String before = typed.substring(0, dot + 1);
        List<String> steps = dot < 0
                ? List.of()
                : KeyPath.steps(
                        typed.substring(0, dot), root.under(KeyPath.QUEUES).keys());
        for (Map<String, Object> form : schema.at(steps)) {
            KeySchema.properties(form).keySet().forEach(key -> paths.add(before + key));
        }
        return paths;
    }

    private static void addAll(LooseNode.Entry entry, String before, Set<String> paths) {
        if (entry.colon() && paths.size() < MOST && !(before + entry.key().text).equals("sweep")) {
            String path = before + entry.key().text;
            paths.add(path);
            entry.value().entries.forEach(inner -> addAll(inner, path + ".", paths));
            for (int i = 0; i < entry.value().elements.size(); i++) {
                String element = path + "[" + i + "].";
                entry.value().elements.get(i).entries.forEach(inner -> addAll(inner, element, paths));
            }
        }
    }
}
