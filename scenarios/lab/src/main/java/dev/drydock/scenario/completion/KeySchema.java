package dev.drydock.scenario.completion;

import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.text.KeyPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the part of the JSON Schema that describes a value. As a value may have several forms, every part is a list of
 * alternatives, in which references are resolved.
 */
final class KeySchema {
    private static final String REFERENCE = "#/definitions/";
    private static final String SWEEP = "sweep";

    private final Map<String, Object> schema;

    KeySchema(Map<String, Object> schema) {
        this.schema = schema;
    }

    /** Returns the forms that a value may have, beginning with those that fit the keys it already has. */
    List<Map<String, Object>> of(LooseNode node) {
        if (node.parent == null) {
            return List.of(schema);
        }
        List<Map<String, Object>> outer = of(node.parent);
        if (node.under == null) {
            return elements(outer);
        }
        if (SWEEP.equals(node.parent.under) && node.parent.parent != null && node.parent.parent.parent == null) {
            return node.under.equals(SweepForm.POINTS) ? value(outer, node.under) : swept(node.under, outer);
        }
        if (isPoint(node.parent)) {
            return at(node.under);
        }
        return value(maps(outer, node.parent, node.under), node.under);
    }

    /** Returns true for a point of a sweep, whose keys are paths. */
    static boolean isPoint(LooseNode node) {
        return node.parent != null
                && node.parent.under != null
                && node.parent.path().equals(List.of(SWEEP, SweepForm.POINTS));
    }

    /** Returns the forms of a value in a sweep, which is named by its path: a list of values, or a map with names. */
    private List<Map<String, Object>> swept(String path, List<Map<String, Object>> outer) {
        List<Map<String, Object>> value = at(path);
        List<Map<String, Object>> forms = new ArrayList<>();
        forms.add(Map.of("type", "array", "items", Map.of("anyOf", value)));
        forms.addAll(value(outer, path));
        forms.add(Map.of("type", "object", "additionalProperties", Map.of("anyOf", value)));
        return forms;
    }

    /** Returns the forms of the value at a path such as {@code nodes.raft.preVote}; an empty one is that of the file. */
    List<Map<String, Object>> at(String path) {
        return at(path.isEmpty() ? List.of() : KeyPath.steps(path));
    }

    /** Like {@link #at(String)}, for a path that has been split. */
    List<Map<String, Object>> at(List<String> steps) {
        List<Map<String, Object>> forms = List.of(schema);
        for (String step : steps) {
            forms = step.startsWith("[") ? elements(forms) : value(forms, step);
        }
        return forms;
    }

    /** Returns the forms that have all keys of a map, apart from one; all forms with keys if none has. */
    static List<Map<String, Object>> maps(List<Map<String, Object>> forms, LooseNode map, String except) {
        List<Map<String, Object>> maps = new ArrayList<>();
        for (Map<String, Object> form : forms) {
            if (form.containsKey("properties") || form.get("additionalProperties") instanceof Map) {
                maps.add(form);
            }
        }
        for (LooseNode.Entry entry : map.entries) {
            String key = entry.key().text;
            if (entry.colon() && !key.equals(except)) {
                List<Map<String, Object>> having = new ArrayList<>();
                for (Map<String, Object> form : maps) {
                    if (properties(form).containsKey(key) || form.get("additionalProperties") instanceof Map) {
                        having.add(form);
                    }
                }
                maps = having.isEmpty() ? maps : having;
            }
        }
        return maps;
    }

    private List<Map<String, Object>> value(List<Map<String, Object>> forms, String key) {
        List<Map<String, Object>> values = new ArrayList<>();
        for (Map<String, Object> form : forms) {
            Object value = properties(form).getOrDefault(key, form.get("additionalProperties"));
            if (value instanceof Map<?, ?> found) {
                add(found, values);
            }
        }
        return values;
    }

    /** Returns the forms of the elements, where these forms are lists. */
    List<Map<String, Object>> elements(List<Map<String, Object>> forms) {
        List<Map<String, Object>> elements = new ArrayList<>();
        for (Map<String, Object> form : forms) {
            if (form.get("items") instanceof Map<?, ?> items) {
                add(items, elements);
            }
        }
        return elements;
    }

    /** Returns the alternatives of the value of a key. */
    List<Map<String, Object>> alternatives(Object value) {
        List<Map<String, Object>> all = new ArrayList<>();
        if (value instanceof Map<?, ?> form) {
            add(form, all);
        }
        return all;
    }

    /** Adds the alternatives of a form, without those that are there already. */
    private void add(Map<?, ?> form, List<Map<String, Object>> all) {
        if (form.get("$ref") instanceof String reference
                && schema.get("definitions") instanceof Map<?, ?> definitions
                && definitions.get(reference.substring(REFERENCE.length())) instanceof Map<?, ?> defined) {
            add(defined, all);
            return;
        }
        for (String several : List.of("allOf", "anyOf")) {
            if (form.get(several) instanceof List<?> parts) {
                parts.forEach(part -> add((Map<?, ?>) part, all));
                return;
            }
        }
        if (!all.contains(form)) {
            all.add(typed(form));
        }
    }

    /** True if a form accepts values of this JSON type. */
    static boolean isOf(Map<String, Object> form, String type) {
        Object types = form.get("type");
        return type.equals(types) || (types instanceof List<?> several && several.contains(type));
    }

    /** Returns the keys of a form and their schemas. */
    static Map<String, Object> properties(Map<String, Object> form) {
        return form.get("properties") instanceof Map<?, ?> properties ? typed(properties) : Map.of();
    }

    @SuppressWarnings("unchecked") // All keys of a schema are texts.
    private static Map<String, Object> typed(Map<?, ?> form) {
        return (Map<String, Object>) form;
    }
}
