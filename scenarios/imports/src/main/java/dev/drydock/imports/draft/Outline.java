package dev.drydock.imports.draft;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A tree of YAML whose values have comments, which {@link YamlPrinter} cannot print. */
final class Outline {
    static final String GUESS = "guess: ";
    private static final int WIDTH = 80;

    /** The keys of a list's elements are {@code [0]}, {@code [1]} and so on. */
    private final Map<String, Outline> children = new LinkedHashMap<>();

    private String scalar = "{}";
    private String comment = "";
    private boolean hidden;

    /** Returns the node at a path, and creates it if it is missing. */
    Outline at(String path) {
        Outline node = this;
        for (String step : KeyPath.steps(path)) {
            if (step.startsWith("[") ? !node.children.containsKey(step) : node.isList()) {
                throw new InputException("--set " + path + ": there is no '" + step + "' to set");
            }
            node = node.child(step);
        }
        return node;
    }

    private Outline child(String key) {
        return children.computeIfAbsent(key, any -> new Outline());
    }

    /** Adds an element to this list. */
    Outline add() {
        return child("[" + children.size() + "]");
    }

    void set(String yaml, String remark) {
        set(Setting.parse("value=" + yaml).value(), remark);
    }

    private void set(YamlValue value, String remark) {
        comment = remark;
        // The name of a policy keeps the options that it already has, and so does an empty map.
        if (!value.inline().equals("{}")) {
            children.keySet().retainAll(value.text().stream().toList());
        }
        value.entries().forEach((key, inner) -> child(key).set(inner, remark));
        value.elements().forEach(inner -> add().set(inner, remark));
        scalar = value.text()
                .map(text -> value.isQuoted() || !text.matches("[\\w.%/+-]+") ? YamlPrinter.flow(text) : text)
                .orElse(value.isList() ? "[]" : "{}");
    }

    /** Leaves out each key, from the leaves up, that is needless. The test gets its path and value while it is hidden. Guesses stay. */
    void prune(String path, Predicate<String> needless) {
        for (String key : isList() ? List.<String>of() : children.keySet()) {
            Outline child = children.get(key);
            child.prune(path + "." + key, needless);
            if (child.comments().noneMatch(each -> each.startsWith(GUESS))) {
                child.hidden = true;
                child.hidden = needless.test(path + "." + key + "=" + child.flow());
            }
        }
    }

    /** Returns a map that shares these of its keys, in this order. */
    Outline only(List<String> keys) {
        Outline part = new Outline();
        keys.stream().filter(children::containsKey).forEach(key -> part.children.put(key, children.get(key)));
        return part;
    }

    private boolean isList() {
        return children.containsKey("[0]");
    }

    private List<Map.Entry<String, Outline>> shown() {
        return children.entrySet().stream()
                .filter(each -> !each.getValue().hidden)
                .toList();
    }

    private Stream<String> comments() {
        return shown().isEmpty()
                ? Stream.of(comment)
                : shown().stream().flatMap(each -> each.getValue().comments());
    }

    String flow() {
        return shown().isEmpty()
                ? scalar
                : shown().stream()
                        .map(each -> (isList() ? "" : key(each.getKey()) + " ")
                                + each.getValue().flow())
                        .collect(Collectors.joining(", ", isList() ? "[" : "{ ", isList() ? "]" : " }"));
    }

    private static String key(String name) {
        return (name.matches("[\\w.-]+") ? name : YamlPrinter.flow(name)) + ":";
    }

    /** Prints the entries. One is on a single line if it fits, and all its values have the same comment. */
    String block(String indent) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, Outline> entry : shown()) {
            Outline value = entry.getValue();
            String head = indent + (isList() ? "-" : key(entry.getKey()));
            List<String> comments = value.comments().distinct().toList();
            String line = head + " " + value.flow();
            boolean numbers = value.isList() && Character.isDigit(value.flow().charAt(1));
            if (value.shown().isEmpty() || (comments.size() == 1 && (numbers || line.length() <= WIDTH))) {
                text.append(line)
                        .append(comments.getFirst().isEmpty() ? "" : "  # " + comments.getFirst())
                        .append('\n');
            } else {
                String below = value.block(indent + "  ");
                text.append(head).append(isList() ? " " + below.stripLeading() : "\n" + below);
            }
        }
        return text.toString();
    }
}
