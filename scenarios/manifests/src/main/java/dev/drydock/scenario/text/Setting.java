package dev.drydock.scenario.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A value that replaces one of the scenario file: {@code --set nodes.raft.heartbeat=50ms}, or one value of a sweep.
 *
 * @param path dotted, with {@code [0]} for elements of lists
 * @param value the new value
 * @param yaml the value as it was written
 */
public record Setting(String path, YamlValue value, String yaml) {

    /** The key at which a number is short for a map with that {@code count}. A number set there keeps the map's other keys. */
    public static final String COUNTED = "nodes.group.shards";

    private static final String COUNT = "count";
    private static final String SWEPT = "sweep.";
    private static final Pattern POINT = Pattern.compile("sweep\\.points(?:(\\[\\d+])|\\.([^.]+))(?:\\.(.+))?");
    private static final Pattern AXIS = Pattern.compile("figures\\.axes\\.(.+?)(?:\\.(label|from|to|scale))?");
    private static final String NAMES = "figures.names.";

    /** Parses a setting of the command line, {@code key=value}. The value is YAML. */
    public static Setting parse(String text) throws Mistakes {
        return parse(Document.OPTION + text, text);
    }

    /**
     * Parses a setting that results from another command-line option.
     *
     * @param label the option as the user typed it, such as {@code --trials 0}; used in error messages
     */
    public static Setting parse(String label, String text) throws Mistakes {
        int equals = text.indexOf('=');
        if (equals <= 0) {
            throw Mistakes.ofFile(label, "expected key=value, such as --set nodes.raft.heartbeat=50ms");
        }
        String path = text.substring(0, equals).strip();
        String yaml = text.substring(equals + 1);
        Optional<Node> node = ScenarioText.compose(label, yaml, List.of());
        if (node.isEmpty()) {
            throw Mistakes.ofFile(label, "no value after the equals sign");
        }
        return new Setting(path, new Document(label, List.of(), node.get()).root(), yaml);
    }

    /** Returns true if it leaves a key below its own as it is. */
    private boolean keeps(String below) {
        return path.equals(COUNTED)
                && value.isScalar()
                && !below.equals(COUNTED)
                && !below.equals(COUNTED + "." + COUNT);
    }

    /** Returns true if it undoes an earlier setting of a key. */
    public boolean replaces(String key) {
        return isAtOrBelow(key, path) && !keeps(key);
    }

    /** Returns true if a path names a key or something within its value. */
    public static boolean isAtOrBelow(String path, String key) {
        return (path + ".").startsWith(key + ".") || path.startsWith(key + "[");
    }

    /** Returns the setting as {@link #parse(String)} reads it. */
    public String text() {
        return path + "=" + yaml;
    }

    /**
     * Sets the value in the tree and creates missing maps on the path; returns an error if the path leads through a
     * value that is not a map or list.
     */
    Optional<Mistake> apply(MappingNode root) {
        // A later setting may change a key within this value, which is applied to other documents too.
        Node own = Aliases.copyOf(path, value.node());
        Node at = root;
        List<String> steps = steps(root);
        for (int i = 0; i < steps.size(); i++) {
            boolean last = i == steps.size() - 1;
            if (at instanceof MappingNode map
                    && String.join(".", steps.subList(0, i + 1)).equals(COUNTED)) {
                Node old = enter(map, steps.get(i), last ? own : emptyMap(), false);
                if (last && value.isScalar() && old instanceof MappingNode counted) {
                    enter(counted, COUNT, value.node(), true);
                    break;
                } else if (!last && old instanceof ScalarNode) {
                    MappingNode counted = emptyMap();
                    enter(counted, COUNT, old, true);
                    enter(map, steps.get(i), counted, true);
                }
            }
            Optional<Node> next = step(at, steps.get(i), last ? own : emptyMap(), last);
            if (next.isEmpty()) {
                String source =
                        value.node().getStartMark().map(m -> m.getName()).orElse("");
                return Optional.of(new Mistake(source, 0, 0, 1, path, "there is no '" + steps.get(i) + "' to set", ""));
            }
            if (!last
                    && next.get() instanceof ScalarNode word
                    && word.getValue().equals(steps.get(i + 1))) {
                // The name of a policy or an orchestrator is short for a map from that name to its options.
                next = step(at, steps.get(i), emptyMap(), true);
            }
            at = next.orElseThrow();
        }
        return Optional.empty();
    }

    /**
     * The keys on the path; the rest after {@code sweep} is a single key, which is itself a path, and so is the rest after
     * one of its points. Under {@code figures}, the names of axes and of values contain dots too.
     */
    private List<String> steps(MappingNode root) {
        Matcher point = POINT.matcher(path);
        if (point.matches()) {
            List<String> steps = new ArrayList<>(
                    List.of("sweep", "points", point.group(1) == null ? point.group(2) : point.group(1)));
            if (point.group(3) != null) {
                steps.add(point.group(3));
            }
            return steps;
        }
        Matcher axis = AXIS.matcher(path);
        if (axis.matches()) {
            return axis.group(2) == null
                    ? List.of("figures", "axes", axis.group(1))
                    : List.of("figures", "axes", axis.group(1), axis.group(2));
        }
        if (path.startsWith(NAMES)) {
            return List.of("figures", "names", path.substring(NAMES.length()));
        }
        if (path.startsWith(SWEPT)) {
            return List.of(SWEPT.substring(0, SWEPT.length() - 1), path.substring(SWEPT.length()));
        }
        List<String> queues = new ArrayList<>();
        for (NodeTuple section : root.getValue()) {
            if (text(section).equals(KeyPath.QUEUES) && section.getValueNode() instanceof MappingNode map) {
                map.getValue().forEach(queue -> queues.add(text(queue)));
            }
        }
        return KeyPath.steps(path, queues);
    }

    private static String text(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode name ? name.getValue() : "";
    }

    private static Optional<Node> step(Node at, String step, Node fresh, boolean replace) {
        if (at instanceof MappingNode map && !step.startsWith("[")) {
            return Optional.of(enter(map, step, fresh, replace));
        }
        if (at instanceof SequenceNode list && step.matches("\\[\\d{1,6}]")) {
            int index = Integer.parseInt(step.substring(1, step.length() - 1));
            if (index < list.getValue().size()) {
                if (replace) {
                    list.getValue().set(index, fresh);
                }
                return Optional.of(list.getValue().get(index));
            }
        }
        return Optional.empty();
    }

    private static Node enter(MappingNode map, String key, Node fresh, boolean replace) {
        List<NodeTuple> tuples = new ArrayList<>(map.getValue());
        for (int i = 0; i < tuples.size(); i++) {
            NodeTuple tuple = tuples.get(i);
            if (tuple.getKeyNode() instanceof ScalarNode && text(tuple).equals(key)) {
                boolean hollow = tuple.getValueNode().getTag().equals(Tag.NULL);
                if (!replace && !hollow) {
                    return tuple.getValueNode();
                }
                tuples.set(i, new NodeTuple(tuple.getKeyNode(), fresh));
                map.setValue(tuples);
                return fresh;
            }
        }
        Node name = new ScalarNode(Tag.STR, true, key, ScalarStyle.PLAIN, fresh.getStartMark(), fresh.getEndMark());
        tuples.add(new NodeTuple(name, fresh));
        map.setValue(tuples);
        return fresh;
    }

    private MappingNode emptyMap() {
        return new MappingNode(
                Tag.MAP,
                true,
                new ArrayList<>(),
                FlowStyle.FLOW,
                value.node().getStartMark(),
                value.node().getEndMark());
    }
}
