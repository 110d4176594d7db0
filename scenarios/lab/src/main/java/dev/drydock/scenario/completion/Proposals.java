package dev.drydock.scenario.completion;

import dev.drydock.record.Measure;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.text.YamlPrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects what can replace the word at the cursor. */
final class Proposals {
    private static final int LONGEST_DETAIL = 40;
    private static final String EXAMPLE = "x-example";

    private final KeySchema schema;
    private final LooseNode root;
    private final LooseNode word;
    private final String typed;
    private final DefinedNames names;
    private final Map<String, Proposal> byLabel = new LinkedHashMap<>();

    /** @param typed the part of the word before the cursor */
    Proposals(KeySchema schema, LooseNode root, LooseNode word, String typed) {
        this.schema = schema;
        this.root = root;
        this.word = word;
        this.typed = typed;
        this.names = new DefinedNames(root);
    }

    /** @param column of the word, from 0 */
    List<Proposal> all(int column) {
        LooseNode map = word.parent;
        if (!word.isKey) {
            values(word, schema.of(word), new Insertion("", "", column, true));
        } else if (map.isInline || !map.keys().isEmpty() || map.parent == null) {
            keys(map, schema.of(map), new Insertion(map.lacksDash ? "- " : "", "", column, map.isInline));
        } else {
            values(map, schema.of(map), new Insertion(map.lacksDash ? "- " : "", "", column, false));
        }
        return new ArrayList<>(byLabel.values());
    }

    /** Proposes the keys that a map does not have yet, required ones first. */
    private void keys(LooseNode map, List<Map<String, Object>> forms, Insertion insertion) {
        List<Map<String, Object>> fitting = KeySchema.maps(forms, map, word.text);
        List<String> path = map.path();
        if (path.equals(List.of("sweep")) || KeySchema.isPoint(map)) {
            for (String swept : SweptPaths.after(typed, root, schema)) {
                add(swept, insertion.of(withoutColon(swept + ": ")), "property", "", "");
            }
        } else if (path.equals(List.of("measure", "precision"))) {
            for (Measure measure : Expectations.measures(typed, names.owners())) {
                String name = Expectations.dotted(measure, typed);
                add(name, insertion.of(withoutColon(name + ": ")), "property", "", measure.about());
            }
        }
        List<String> present = new ArrayList<>(map.keys());
        present.remove(word.text);
        for (boolean required : new boolean[] {true, false}) {
            for (Map<String, Object> form : fitting) {
                KeySchema.properties(form).forEach((name, value) -> {
                    if (isRequired(name, List.of(form)) == required && !present.contains(name)) {
                        key(name, (Map<?, ?>) value, isRequired(name, fitting), insertion);
                    }
                });
            }
        }
    }

    private void key(String name, Map<?, ?> value, boolean required, Insertion insertion) {
        if (!byLabel.containsKey(name)) {
            String insert = insertion.ofKey(name, value, schema);
            add(
                    name,
                    withoutColon(insert),
                    "property",
                    required ? "required" : usual(value),
                    text(value, "description"));
        }
    }

    /** Leaves out the colon of a key, and what follows it, if the file has it already. */
    private String withoutColon(String insert) {
        for (LooseNode.Entry entry : word.isKey ? word.parent.entries : List.<LooseNode.Entry>of()) {
            if (entry.key() == word && entry.colon()) {
                return insert.substring(0, insert.indexOf(": ") < 0 ? insert.indexOf(":\n") : insert.indexOf(": "));
            }
        }
        return insert;
    }

    private static boolean isRequired(String name, List<Map<String, Object>> forms) {
        for (Map<String, Object> form : forms) {
            if (!(form.get("required") instanceof List<?> required && required.contains(name))) {
                return false;
            }
        }
        return true;
    }

    private void values(LooseNode node, List<Map<String, Object>> forms, Insertion insertion) {
        List<String> path = node.path();
        if (path.equals(List.of("answer")) && node.under == null) {
            ExpectParser.CHECKS.forEach(check -> add(check, insertion.of(check), "keyword", "check", ""));
            for (Measure measure : Expectations.measures(typed, names.owners())) {
                String name = Expectations.dotted(measure, typed);
                add(name, insertion.of(name), "variable", "measure", measure.about());
            }
            names.owners().stream()
                    .filter(owner -> !typed.startsWith(owner + "."))
                    .forEach(owner -> add(owner + ".", insertion.of(owner + "."), "variable", "measures", ""));
            return;
        }
        if (path.equals(List.of("expect")) && node.under == null) {
            for (Proposal each : Expectations.all(typed, names.owners())) {
                add(each.label(), insertion.of(each.insert()), each.type(), each.detail(), each.info());
            }
            return;
        }
        for (Map<String, Object> form : forms) {
            if (form.get("enum") instanceof List<?> words) {
                words.forEach(one -> add(
                        String.valueOf(one),
                        insertion.of(String.valueOf(one)),
                        "keyword",
                        "",
                        about(String.valueOf(one), forms)));
            } else if (KeySchema.isOf(form, "boolean") && !KeySchema.isOf(form, "string")) {
                List.of("true", "false").forEach(one -> add(one, insertion.of(one), "keyword", "", ""));
            } else if (KeySchema.isOf(form, "string")) {
                names(path, form, insertion);
            }
        }
        usualValue(node, insertion);
        keys(node, forms, insertion.inMap());
        List<Map<String, Object>> elements = schema.elements(forms);
        if (!elements.isEmpty()) {
            values(new LooseNode(node, null), elements, insertion.inList());
        }
    }

    /** Proposes names that the file defines, where the form accepts them. */
    private void names(List<String> path, Map<String, Object> form, Insertion insertion) {
        String pattern = text(form, "pattern");
        for (String name : names.at(path)) {
            if (pattern.isEmpty() || name.matches(pattern)) {
                add(name, insertion.of(name), "variable", "", "");
            }
        }
    }

    /** Proposes the default of a key, or the example. */
    private void usualValue(LooseNode node, Insertion insertion) {
        if (node.under == null) {
            return;
        }
        for (Map<String, Object> form : KeySchema.maps(schema.of(node.parent), node.parent, node.under)) {
            if (KeySchema.properties(form).get(node.under) instanceof Map<?, ?> value) {
                String example = text(value, EXAMPLE);
                Object usual = value.get("default");
                if (usual != null && isSimple(usual)) {
                    add(String.valueOf(usual), insertion.of(YamlPrinter.flow(usual)), "constant", "default", "");
                } else if (insertion.inline() && isValue(example)) {
                    add(example, insertion.of(example), "constant", "example", "");
                }
                return;
            }
        }
    }

    private static String usual(Map<?, ?> value) {
        Object usual = value.get("default");
        String text = usual == null ? text(value, EXAMPLE) : isSimple(usual) ? YamlPrinter.flow(usual) : "";
        return text.isEmpty() || text.length() > LONGEST_DETAIL ? "" : (usual == null ? "such as " : "default ") + text;
    }

    /** Returns false for free text, such as a title, which is of no use elsewhere. */
    private static boolean isValue(String example) {
        return !example.isEmpty() && (example.indexOf(' ') < 0 || "{[".indexOf(example.charAt(0)) >= 0);
    }

    private static boolean isSimple(Object value) {
        return !(value instanceof Map || value instanceof List || value.equals(""));
    }

    private static String text(Map<?, ?> form, String key) {
        return form.get(key) instanceof String text ? text : "";
    }

    /** Returns what a key of the same name is about: a policy can be a word, or a key with options. */
    private static String about(String word, List<Map<String, Object>> forms) {
        for (Map<String, Object> form : forms) {
            if (KeySchema.properties(form).get(word) instanceof Map<?, ?> key) {
                return text(key, "description");
            }
        }
        return "";
    }

    private void add(String label, String insert, String type, String detail, String info) {
        byLabel.putIfAbsent(label, new Proposal(label, insert, type, detail, info));
    }
}
