package dev.drydock.scenario.text;

import dev.drydock.protocol.text.ShortText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** The value at one position of a scenario file. */
public final class YamlValue {
    private final Document document;
    private final Node node;
    private final String path;

    YamlValue(Document document, Node node, String path) {
        this.document = document;
        this.node = node;
        this.path = path;
    }

    /** Notes an error about this value. Always returns empty, so that readers can return the result. */
    public <T> Optional<T> mistake(String message) {
        document.mistake(node, path, message);
        return Optional.empty();
    }

    /** Like {@link #mistake}, but points to a part of this value. */
    public <T> Optional<T> mistakeIn(YamlValue part, String message) {
        return new YamlValue(document, part.node, path).mistake(message);
    }

    /** Notes an error of a whole map. An indented map is marked at its own key, since its first entry is not at fault. */
    public <T> Optional<T> mistakeInWhole(String message) {
        int dot = path.lastIndexOf('.');
        (dot < 0 ? Optional.of(root()) : root().below(path.substring(0, dot)))
                .filter(any -> node instanceof MappingNode map && map.getFlowStyle() == FlowStyle.BLOCK)
                .filter(any ->
                        root().below(path).filter(own -> own.node.equals(node)).isPresent())
                .ifPresentOrElse(outer -> outer.mistakeAtKey(path.substring(dot + 1), message), () -> mistake(message));
        return Optional.empty();
    }

    /** Returns what to add to an error about a missing value if a comment stands in its place; otherwise nothing. */
    public String commentAdvice() {
        return document.precedesComment(node)
                ? "; the text after # is a comment: put it in quotes if it is the value"
                : "";
    }

    /** The key, such as {@code nodes.group.count}. */
    public String path() {
        return path;
    }

    public boolean isScalar() {
        return node instanceof ScalarNode && !isNothing();
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    public boolean isMap() {
        return node instanceof MappingNode;
    }

    /** True if the key has no value. */
    public boolean isNothing() {
        return node instanceof ScalarNode scalar
                && (scalar.getTag().equals(Tag.NULL)
                        || (scalar.isPlain() && scalar.getValue().equals("~")));
    }

    /** The text of a scalar; empty for maps, lists and nothing. */
    public Optional<String> text() {
        return isScalar() ? Optional.of(((ScalarNode) node).getValue()) : Optional.empty();
    }

    /** True for a text in quotes or a block of lines. */
    public boolean isQuoted() {
        return node instanceof ScalarNode scalar && scalar.getScalarStyle() != ScalarStyle.PLAIN;
    }

    /** True for a word after {@code !!str}. The parser keeps no trace of that tag but the room that it takes. */
    public boolean isTaggedAsText() {
        return node instanceof ScalarNode scalar
                && scalar.isPlain()
                && scalar.getTag().equals(Tag.STR)
                && node.getAnchor().isEmpty()
                && node.getStartMark().isPresent()
                && endIndex() - startIndex() > scalar.getValue().length();
    }

    /** The elements of a list; empty for anything else. */
    public List<YamlValue> elements() {
        List<YamlValue> elements = new ArrayList<>();
        if (node instanceof SequenceNode sequence) {
            for (Node element : sequence.getValue()) {
                elements.add(document.value(element, path + "[" + elements.size() + "]"));
            }
        }
        return elements;
    }

    /** The entries of a map in the order of the file; the first of duplicate keys. Empty for anything else. */
    public Map<String, YamlValue> entries() {
        return entries(false);
    }

    /** Like {@link #entries()}, but can take the last of duplicate keys. */
    public Map<String, YamlValue> entries(boolean lastWins) {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode key) {
                    YamlValue value = document.value(tuple.getValueNode(), join(path, key.getValue()));
                    if (lastWins || !entries.containsKey(key.getValue())) {
                        entries.put(key.getValue(), value);
                    }
                } else {
                    document.mistake(tuple.getKeyNode(), path, "a key must be a word, not a list or a map");
                }
            }
        }
        return entries;
    }

    /** The position at which this value begins. */
    public TextPosition place() {
        return TextPosition.of(node);
    }

    /** The position of a key of this map; the start of the map when it has no such key. */
    public TextPosition placeOf(String key) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode scalar
                        && scalar.getValue().equals(key)) {
                    return TextPosition.of(scalar);
                }
            }
        }
        return place();
    }

    /** The position of every key of this map. */
    public Map<String, TextPosition> places() {
        Map<String, TextPosition> places = new LinkedHashMap<>();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode key) {
                    places.putIfAbsent(key.getValue(), TextPosition.of(key));
                }
            }
        }
        return places;
    }

    /** The value of a key of this map. */
    public Optional<YamlValue> under(String key) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key)) {
                    return Optional.of(document.value(tuple.getValueNode(), join(path, key)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the value at a path of keys with dots between them. */
    public Optional<YamlValue> below(String keys) {
        String[] steps = keys.split("\\.", 2);
        return under(steps[0]).flatMap(next -> steps.length == 1 ? Optional.of(next) : next.below(steps[1]));
    }

    /** Notes an error about the key of an entry of this map. */
    public void mistakeAtKey(String key, String message) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode scalar
                        && scalar.getValue().equals(key)) {
                    document.mistake(scalar, join(path, key), message);
                    return;
                }
            }
        }
        document.mistake(node, join(path, key), message);
    }

    /** Reports a key that this map cannot have. */
    public void unknownKey(String key, String message) {
        document.hasUnknownKey = true;
        mistakeAtKey(key, message);
    }

    /** Describes this value for messages: {@code a list}, {@code '150'}. */
    public String described() {
        if (isNothing()) {
            return "nothing";
        }
        if (isList()) {
            return "a list";
        }
        return isMap() ? "a map" : "'" + shortened(((ScalarNode) node).getValue()) + "'";
    }

    private static String shortened(String text) {
        String line = text.strip().replace('\n', ' ');
        return ShortText.start(line, 40);
    }

    /**
     * Records that this value refers to something by name; whether it exists is checked after the whole file has been
     * read.
     */
    public void refersTo(Reference.Kind kind, String name) {
        document.note(new Reference(this, kind, name));
    }

    /** Records that this valid value is easily misunderstood. */
    public void note(Unclear unclear) {
        document.note(path, unclear);
    }

    /** Records that this value has a time in minutes. */
    public void note(Minutes time) {
        document.minutes.put(path, time);
    }

    /** Resolves the path of a data file that the scenario names, relative to the folder of the scenario. */
    public Path resolved(String file) {
        return files().data(Path.of(file), path);
    }

    /** Finds the files that the document names. */
    public ScenarioFiles files() {
        return document.files();
    }

    /** Where the value begins in its text, in code points. */
    public int startIndex() {
        return node.getStartMark().orElseThrow().getIndex();
    }

    /** Where the value ends in its text, in code points. */
    public int endIndex() {
        return node.getEndMark().orElseThrow().getIndex();
    }

    /** Another word at the same position. */
    public YamlValue replacedBy(String text) {
        Tag tag = text.matches("[+-]?[0-9]+") ? Tag.INT : Tag.STR;
        return new YamlValue(
                document,
                new ScalarNode(tag, true, text, ScalarStyle.PLAIN, node.getStartMark(), node.getEndMark()),
                path);
    }

    /** Adds a word or a list of words below this map, unless the path has a value or leads through what is no map. */
    public void putIfAbsent(String dotted, String yaml) {
        String[] steps = dotted.split("\\.", 2);
        if (node instanceof MappingNode map && under(steps[0]).isEmpty()) {
            List<NodeTuple> tuples = new ArrayList<>(map.getValue());
            Node added = steps.length == 1 ? unplaced(yaml) : new MappingNode(Tag.MAP, List.of(), FlowStyle.FLOW);
            tuples.add(new NodeTuple(unplaced(steps[0]), added));
            map.setValue(tuples);
        }
        under(steps[0]).filter(below -> steps.length > 1).ifPresent(below -> below.putIfAbsent(steps[1], yaml));
    }

    private static Node unplaced(String yaml) {
        if (!yaml.startsWith("[")) {
            return new ScalarNode(Tag.STR, yaml, ScalarStyle.PLAIN);
        }
        List<String> words = List.of(yaml.substring(1, yaml.length() - 1).split(", ", -1));
        return new SequenceNode(Tag.SEQ, words.stream().map(YamlValue::unplaced).toList(), FlowStyle.FLOW);
    }

    /** Returns the whole document to which it belongs. */
    public YamlValue root() {
        return document.root();
    }

    /** A setting that assigns this value to another key. */
    public Setting settingOf(String key) {
        return new Setting(key, this, inline());
    }

    /** Converts this value to maps, lists, texts, numbers and booleans. */
    public Object plain() {
        return PlainTree.of(node);
    }

    /** This value on one line, as it can be written in a file. */
    public String inline() {
        return Inline.of(node);
    }

    /** True if the value comes from the scenario's model file. */
    public boolean isFromModel() {
        return document.isFromModel(node);
    }

    Node node() {
        return node;
    }

    static String join(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }
}
