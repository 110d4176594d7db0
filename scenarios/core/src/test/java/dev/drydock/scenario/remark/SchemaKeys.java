package dev.drydock.scenario.remark;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.ScenarioKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys of the JSON Schema of scenario files. A key is named by its path, with {@code *} for a name of the user's
 * choice. The keys of a shared definition are listed once, such as {@code <time>.normal.mean}.
 */
final class SchemaKeys {
    private static final String ANY = "*";
    private static final String ELEMENT = "[]";

    private final Map<String, Object> root = ScenarioKeys.schema(Protocols.builtIn());

    /** A value that the schema describes, and the step that leads to it. */
    private record Child(String step, String name, Object schema) {
        boolean isKey() {
            return !step.equals(ANY) && !step.equals(ELEMENT);
        }
    }

    Set<String> all() {
        Set<String> keys = new TreeSet<>();
        collect(new Child("", "", root), keys);
        return keys;
    }

    private void collect(Child parent, Set<String> keys) {
        for (Child child : children(parent.name(), parent.schema())) {
            if (child.isKey()) {
                keys.add(child.name());
            }
            collect(child, keys);
        }
    }

    /** Returns the keys that a tree of a scenario uses. */
    Set<String> usedBy(Object tree) {
        Set<String> keys = new TreeSet<>();
        collect(new Child("", "", root), tree, keys);
        return keys;
    }

    private void collect(Child parent, Object tree, Set<String> keys) {
        Trees.children(tree).forEach((step, value) -> {
            for (Child child : children(parent.name(), parent.schema())) {
                if (child.step().equals(step) || child.step().equals(tree instanceof List ? ELEMENT : ANY)) {
                    keys.add(child.name());
                    collect(child, value, keys);
                }
            }
        });
    }

    private List<Child> children(String name, Object schema) {
        Map<String, Object> parts = Trees.children(schema);
        List<Child> children = new ArrayList<>();
        if (parts.get("$ref") instanceof String reference) {
            String definition = reference.substring(reference.lastIndexOf('/') + 1);
            children.addAll(children("<" + definition + ">", Trees.at(root, List.of("definitions", definition))));
        }
        for (String combination : List.of("allOf", "anyOf", "oneOf")) {
            Trees.children(parts.get(combination)).values().forEach(each -> children.addAll(children(name, each)));
        }
        Trees.children(parts.get("properties"))
                .forEach((key, value) -> children.add(new Child(key, name.isEmpty() ? key : name + "." + key, value)));
        if (parts.get("additionalProperties") instanceof Map<?, ?> value) {
            children.add(new Child(ANY, name + "." + ANY, value));
        }
        if (parts.get("items") instanceof Map<?, ?> element) {
            children.add(new Child(ELEMENT, name, element));
        }
        return children;
    }
}
