package dev.drydock.scenario.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A scenario file while it is read: its tree, the position of each value, and the errors found so far. */
public final class Document {
    /** Prefix of the labels of values given with {@code --set}. */
    static final String OPTION = "--set ";

    private static final int LONGEST_EXCERPT = 160;

    private final String name;
    private final List<String> lines;
    private final Map<String, List<String>> otherLines = new HashMap<>();
    private final Node root;
    private final ScenarioFiles files;
    private final List<Reference> references = new ArrayList<>();
    private final Map<String, Set<Unclear>> unclear = new TreeMap<>();
    private final List<Mistake> mistakes = new ArrayList<>();
    final Map<String, Minutes> minutes = new TreeMap<>();
    boolean hasUnknownKey;
    private final Map<String, Node> places = new HashMap<>();

    /**
     * @param name the file as the user named it
     * @param lines of the file, for excerpts
     */
    Document(String name, List<String> lines, Node root) {
        this(name, lines, root, Optional.empty(), ScenarioFiles.beside(name));
    }

    /**
     * @param name the file as the user named it
     * @param lines of the file, for excerpts
     * @param other a text that contains some of the nodes of the tree
     */
    Document(String name, List<String> lines, Node root, Optional<ScenarioText> other, ScenarioFiles files) {
        other.ifPresent(text -> otherLines.put(text.name(), text.text().lines().toList()));
        this.name = name;
        this.lines = List.copyOf(lines);
        this.root = root;
        this.files = files;
        findDuplicates(root, "", 0);
    }

    /** True if a value was given on the command line, not in a file. */
    static boolean isOption(String source) {
        return source.startsWith("--");
    }

    /** True if a model replaces parts of the scenario. */
    public boolean isModelled() {
        return !otherLines.isEmpty();
    }

    boolean isFromModel(Node node) {
        return node.getStartMark()
                .map(Mark::getName)
                .filter(otherLines::containsKey)
                .isPresent();
    }

    /** Returns a copy without the value at a path such as {@code faults[0].torn}. */
    public Document without(String path) {
        return new Document(name, lines, without(root, "", path), Optional.empty(), files);
    }

    private static Node without(Node node, String at, String path) {
        if (!path.startsWith(at)) {
            return node;
        }
        if (node instanceof MappingNode map) {
            List<NodeTuple> kept = new ArrayList<>();
            for (NodeTuple tuple : map.getValue()) {
                String below = YamlValue.join(at, tuple.getKeyNode() instanceof ScalarNode key ? key.getValue() : "");
                if (!below.equals(path)) {
                    kept.add(new NodeTuple(tuple.getKeyNode(), without(tuple.getValueNode(), below, path)));
                }
            }
            return new MappingNode(map.getTag(), true, kept, map.getFlowStyle(), map.getStartMark(), map.getEndMark());
        }
        if (node instanceof SequenceNode list) {
            List<Node> kept = new ArrayList<>();
            for (int i = 0; i < list.getValue().size(); i++) {
                String below = at + "[" + i + "]";
                if (!below.equals(path)) {
                    kept.add(without(list.getValue().get(i), below, path));
                }
            }
            return new SequenceNode(
                    list.getTag(), true, kept, list.getFlowStyle(), list.getStartMark(), list.getEndMark());
        }
        return node;
    }

    public String name() {
        return name;
    }

    /** The whole document. */
    public YamlValue root() {
        return value(root, "");
    }

    YamlValue value(Node node, String path) {
        places.put(path, node);
        return new YamlValue(this, node, path);
    }

    /** Returns the value at a path that was read; if the file leaves it out, the nearest enclosing value. */
    public YamlValue at(String path) {
        String seen = path;
        while (!places.containsKey(seen)) {
            int cut = Math.max(seen.lastIndexOf('.'), seen.lastIndexOf('['));
            seen = cut < 0 ? "" : seen.substring(0, cut);
        }
        return new YamlValue(this, places.getOrDefault(seen, root), path);
    }

    void note(Reference reference) {
        references.add(reference);
    }

    /** Every reference by name in this file. */
    public List<Reference> references() {
        return List.copyOf(references);
    }

    void note(String path, Unclear value) {
        unclear.computeIfAbsent(path, each -> new LinkedHashSet<>()).add(value);
    }

    /** Valid values that are easily misunderstood, by key. */
    public Map<String, Set<Unclear>> unclear() {
        return Collections.unmodifiableMap(unclear);
    }

    /** Times that are written in minutes, by key. */
    public Map<String, Minutes> minutes() {
        return Collections.unmodifiableMap(minutes);
    }

    ScenarioFiles files() {
        return files;
    }

    /** Notes an error at this node. */
    void mistake(Node node, String path, String reason) {
        String message = node instanceof ScalarNode scalar
                ? reason
                        + Typography.advice(scalar.getValue())
                                .map(advice -> "; " + advice)
                                .orElse("")
                : reason;
        Optional<Mark> mark = node.getStartMark();
        String source = mark.map(Mark::getName).orElse(name);
        if (mark.isEmpty() || isOption(source)) {
            mistakes.add(new Mistake(source, 0, 0, 1, path, message, ""));
            return;
        }
        int line = mark.get().getLine();
        int column = mark.get().getColumn();
        String excerpt = excerpt(mark.get());
        int width = width(node, line, column, excerpt);
        mistakes.add(new Mistake(source, line + 1, column + 1, width, path, message, excerpt.replace('\t', ' ')));
    }

    /** Returns the line of a mark; empty if it is too long to show. */
    private String excerpt(Mark mark) {
        List<String> around = otherLines.getOrDefault(mark.getName(), lines);
        String line = mark.getLine() < around.size() ? around.get(mark.getLine()) : "";
        return line.length() > LONGEST_EXCERPT || line.length() < mark.getColumn() ? "" : line;
    }

    boolean precedesComment(Node node) {
        return node.getStartMark()
                .filter(mark -> !isOption(mark.getName()) && excerpt(mark).indexOf(" #", mark.getColumn()) >= 0)
                .isPresent();
    }

    private static int width(Node node, int line, int column, String excerpt) {
        Optional<Mark> end = node.getEndMark();
        if (end.isPresent() && end.get().getLine() == line) {
            return Math.max(1, end.get().getColumn() - column);
        }
        return Math.max(1, excerpt.stripTrailing().length() - column);
    }

    /** True if one of these keys has an error. */
    public boolean isWrongAt(String map, List<String> keys) {
        return mistakes.stream()
                .map(Mistake::path)
                .filter(path -> path.startsWith(map + "."))
                .map(path -> path.substring(map.length() + 1))
                .anyMatch(key -> keys.stream().anyMatch(key::startsWith));
    }

    /** True if any error was found so far. */
    public boolean isWrong() {
        return !mistakes.isEmpty();
    }

    /** Throws the errors found, if any. */
    public void complain() throws Mistakes {
        if (isWrong()) {
            throw new Mistakes(name, mistakes, hasUnknownKey);
        }
    }

    private void findDuplicates(Node node, String path, int depth) {
        if (depth > ScenarioText.DEEPEST) {
            return;
        }
        if (node instanceof SequenceNode sequence) {
            DecimalCommas.doubtful(sequence)
                    .forEach((index, whole) -> note(
                            path + "[" + index + "]",
                            new Unclear(
                                    "and the next value are read as two values: " + whole.replace(",", " and "),
                                    "write " + whole.replace(',', '.')
                                            + " if you mean that, or put a space after the comma")));
            for (int i = 0; i < sequence.getValue().size(); i++) {
                findDuplicates(sequence.getValue().get(i), path + "[" + i + "]", depth + 1);
            }
        } else if (node instanceof MappingNode mapping) {
            Map<String, Node> seen = new HashMap<>();
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode key) {
                    String below = YamlValue.join(path, key.getValue());
                    Node first = seen.putIfAbsent(key.getValue(), key);
                    if (first != null) {
                        mistake(key, below, "duplicate key; first defined at " + place(first));
                    }
                    findDuplicates(tuple.getValueNode(), below, depth + 1);
                }
            }
        }
    }

    private static String place(Node node) {
        return node.getStartMark()
                .map(mark -> "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1))
                .orElse("another position");
    }
}
