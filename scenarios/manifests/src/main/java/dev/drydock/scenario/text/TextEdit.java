package dev.drydock.scenario.text;

import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Writes settings into the text of a scenario, and keeps the layout and comments of all that they do not replace.
 *
 * <p>It mends the first difference from the wanted tree, and reads the text again, until there is none. So if an anchored value
 * changes, its aliases get their old value back.
 */
public final class TextEdit {
    private static final int MOST_EDITS = 200;

    private final String text;

    private TextEdit(String text) {
        this.text = text;
    }

    /**
     * Returns the text of a valid scenario with these settings in it.
     *
     * @throws InputException if they cannot be written into this text
     */
    public static String with(ScenarioText scenario, List<Setting> settings) {
        String text = scenario.text();
        MappingNode wanted = (MappingNode) tree(scenario.name(), text);
        for (Setting setting : settings) {
            setting.apply(wanted).ifPresent(mistake -> {
                throw new Mistakes(scenario.name(), List.of(mistake));
            });
        }
        try {
            for (int edits = 0; edits < MOST_EDITS; edits++) {
                Node now = tree(scenario.name(), text);
                if (same(now, wanted)) {
                    return text;
                }
                Node written = new ScenarioText(scenario.name(), text)
                        .nodes(ScenarioText.MOST_ALIASES)
                        .getFirst();
                text = new TextEdit(text).closer(written, now, wanted, 0);
            }
        } catch (Mistakes broken) {
            // For example, an anchor has gone with the value that it was in.
            throw refusal(settings);
        }
        throw refusal(settings);
    }

    /** Returns the error that asks the user to make these changes. */
    public static InputException refusal(List<Setting> settings) {
        return new InputException("This change cannot be written into the scenario automatically. Make it by hand: "
                + settings.stream().map(Setting::text).collect(Collectors.joining(" and ")));
    }

    private static Node tree(String name, String text) {
        return ScenarioText.compose(name, text, text.lines().toList()).orElseThrow();
    }

    /**
     * Returns the text after one edit of a value.
     *
     * @param written with its aliases and merge keys
     * @param now the same with those resolved
     * @param from the index after its key, or after the element before it
     */
    private String closer(Node written, Node now, Node wanted, int from) {
        if (start(written) < from) {
            return replaced(alias(written, from), end(written, from), flow(wanted));
        }
        if (written instanceof MappingNode map
                && wanted instanceof MappingNode other
                && !map.getValue().isEmpty()) {
            Optional<String> edited = closer(map, (MappingNode) now, other);
            if (edited.isPresent()) {
                return edited.get();
            }
        }
        if (written instanceof SequenceNode list
                && wanted instanceof SequenceNode other
                && list.getValue().size() == other.getValue().size()) {
            int after = start(list);
            for (int i = 0; i < list.getValue().size(); i++) {
                Node element = ((SequenceNode) now).getValue().get(i);
                if (!same(element, other.getValue().get(i))) {
                    return closer(
                            list.getValue().get(i), element, other.getValue().get(i), after);
                }
                after = end(list.getValue().get(i), after);
            }
        }
        int start = start(written);
        String anchor =
                written.getAnchor().map(name -> "&" + name.getValue() + " ").orElse("");
        if (text.substring(from, start).strip().equals(":") && (isBlock(written) || start == from + 1)) {
            return replaced(from, end(written, from), ": " + anchor + flow(wanted));
        }
        // Only a list with dashes may stand right below its key.
        String indent = written instanceof SequenceNode && isBlock(written) ? "  " : "";
        return replaced(start, end(written, from), indent + anchor + flow(wanted));
    }

    /** Changes, adds or removes one entry; empty if the map must be replaced as a whole. */
    private Optional<String> closer(MappingNode written, MappingNode now, MappingNode wanted) {
        for (NodeTuple entry : wanted.getValue()) {
            Optional<Node> value = find(now, entry).map(NodeTuple::getValueNode);
            if (value.isEmpty() || !same(value.get(), entry.getValueNode())) {
                return Optional.of(find(written, entry)
                        .map(own -> closer(
                                own.getValueNode(),
                                value.orElseThrow(),
                                entry.getValueNode(),
                                markedEnd(own.getKeyNode())))
                        .orElseGet(() -> added(written, entry)));
            }
        }
        if (!isBlock(written) || wanted.getValue().isEmpty()) {
            return Optional.empty();
        }
        return now.getValue().stream()
                .filter(entry -> find(wanted, entry).isEmpty())
                .findFirst()
                .flatMap(entry -> find(written, entry))
                .map(this::removed);
    }

    private String added(MappingNode map, NodeTuple entry) {
        NodeTuple last = map.getValue().getLast();
        if (!isBlock(map)) {
            return replaced(end(last), end(last), ", " + flow(entry));
        }
        int at = lineEnd(end(last));
        String indent =
                " ".repeat(last.getKeyNode().getStartMark().orElseThrow().getColumn());
        return replaced(at, at, (text.contains("\r\n") ? "\r\n" : "\n") + indent + flow(entry));
    }

    private String removed(NodeTuple entry) {
        return text.substring(0, start(entry.getKeyNode())).stripTrailing() + text.substring(lineEnd(end(entry)));
    }

    private String replaced(int start, int end, String by) {
        return text.substring(0, start) + by + text.substring(end);
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    private int start(Node node) {
        return text.offsetByCodePoints(0, node.getStartMark().orElseThrow().getIndex());
    }

    private int markedEnd(Node node) {
        return text.offsetByCodePoints(0, node.getEndMark().orElseThrow().getIndex());
    }

    private int end(NodeTuple entry) {
        return end(entry.getValueNode(), markedEnd(entry.getKeyNode()));
    }

    /** Returns the index after a value's last character. The parser's mark of a block includes the comments that follow it. */
    private int end(Node node, int from) {
        if (start(node) < from) {
            return alias(node, from)
                    + 1
                    + node.getAnchor().orElseThrow().getValue().length();
        }
        if (!isBlock(node)) {
            return text.substring(0, markedEnd(node)).stripTrailing().length();
        }
        if (node instanceof MappingNode map) {
            return end(map.getValue().getLast());
        }
        int end = start(node);
        for (Node element : ((SequenceNode) node).getValue()) {
            end = end(element, end);
        }
        return end;
    }

    /** Returns the index of an alias, whose node has the position of the anchor. */
    private int alias(Node node, int from) {
        return text.indexOf("*" + node.getAnchor().orElseThrow().getValue(), from);
    }

    private static boolean isBlock(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.BLOCK;
    }

    private static Optional<NodeTuple> find(MappingNode map, NodeTuple like) {
        return map.getValue().stream()
                .filter(entry -> same(entry.getKeyNode(), like.getKeyNode()))
                .findFirst();
    }

    private static boolean same(Node one, Node other) {
        if (one instanceof MappingNode a && other instanceof MappingNode b) {
            return a.getValue().size() == b.getValue().size()
                    && a.getValue().stream()
                            .allMatch(entry -> find(b, entry)
                                    .filter(found -> same(entry.getValueNode(), found.getValueNode()))
                                    .isPresent());
        }
        if (one instanceof SequenceNode a && other instanceof SequenceNode b) {
            return a.getValue().size() == b.getValue().size()
                    && IntStream.range(0, a.getValue().size())
                            .allMatch(
                                    i -> same(a.getValue().get(i), b.getValue().get(i)));
        }
        return one instanceof ScalarNode a
                && other instanceof ScalarNode b
                && a.getValue().equals(b.getValue());
    }

    private static String flow(NodeTuple entry) {
        return flow(entry.getKeyNode()) + ": " + flow(entry.getValueNode());
    }

    private static String flow(Node node) {
        if (node instanceof MappingNode map) {
            return map.getValue().isEmpty()
                    ? "{}"
                    : map.getValue().stream().map(TextEdit::flow).collect(Collectors.joining(", ", "{ ", " }"));
        }
        if (node instanceof SequenceNode list) {
            return list.getValue().stream().map(TextEdit::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        ScalarNode scalar = (ScalarNode) node;
        boolean plain = scalar.isPlain() && scalar.getValue().chars().noneMatch(each -> ",[]{}\n".indexOf(each) >= 0);
        return plain ? scalar.getValue() : YamlPrinter.flow(scalar.getValue());
    }
}
