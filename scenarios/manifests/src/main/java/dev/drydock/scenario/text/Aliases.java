package dev.drydock.scenario.text;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Replaces every alias of a document by a copy of the value it refers to, and merges maps with the key {@code <<}, as
 * defined by YAML 1.1 (https://yaml.org/type/merge.html): entries of the map itself take precedence over merged ones,
 * and those of an earlier map over those of a later one.
 */
final class Aliases {
    private static final String MERGE = "<<";

    /** Maximum number of copied values: nested aliases can expand to more than fits into memory. */
    private static final int MOST_COPIED = 200_000;

    private final String name;
    private final List<String> lines;
    /**
     * True for nodes below which everything is resolved, false while that is in progress; nodes not reached yet are
     * missing.
     */
    private final IdentityHashMap<Node, Boolean> resolved = new IdentityHashMap<>();

    private int copied;

    private Aliases(String name, List<String> lines) {
        this.name = name;
        this.lines = lines;
    }

    /**
     * Resolves a whole document, in place.
     *
     * @param name of the file
     * @param lines of the file, for excerpts
     * @throws Mistakes if an alias is part of the value it refers to, or a merged value is not a map
     */
    static void resolve(String name, List<String> lines, Node root) throws Mistakes {
        new Aliases(name, lines).walk(root);
    }

    /** Returns a tree that can be changed without changing this one. */
    static Node copyOf(String name, Node node) throws Mistakes {
        return new Aliases(name, List.of()).copy(node);
    }

    private void walk(Node node) throws Mistakes {
        resolved.put(node, false);
        if (node instanceof SequenceNode sequence) {
            List<Node> elements = sequence.getValue();
            for (int i = 0; i < elements.size(); i++) {
                Node element = elements.get(i);
                Node own = own(element);
                if (!own.equals(element)) {
                    elements.set(i, own);
                }
            }
        } else if (node instanceof MappingNode mapping) {
            entries(mapping);
        }
        resolved.put(node, true);
    }

    private void entries(MappingNode mapping) throws Mistakes {
        List<NodeTuple> tuples = new ArrayList<>(mapping.getValue().size());
        boolean merges = false;
        boolean changed = false;
        for (NodeTuple tuple : mapping.getValue()) {
            Node own = own(tuple.getValueNode());
            boolean same = own.equals(tuple.getValueNode());
            tuples.add(same ? tuple : new NodeTuple(tuple.getKeyNode(), own));
            changed |= !same;
            merges |= merges(tuple);
        }
        if (merges) {
            mapping.setValue(merged(tuples));
        } else if (changed) {
            mapping.setValue(tuples);
        }
    }

    /** Returns the node itself where it is reached first, and a copy for every alias that refers to it. */
    private Node own(Node node) throws Mistakes {
        if (node instanceof ScalarNode) {
            return node;
        }
        Boolean done = resolved.get(node);
        if (done == null) {
            walk(node);
            return node;
        }
        if (!done) {
            throw at(node, "this value contains an alias to itself");
        }
        return copy(node);
    }

    private Node copy(Node node) throws Mistakes {
        if (++copied > MOST_COPIED) {
            throw Mistakes.ofFile(name, "too large: its aliases expand to more than " + MOST_COPIED + " values");
        }
        if (node instanceof SequenceNode from) {
            List<Node> elements = new ArrayList<>(from.getValue().size());
            for (Node each : from.getValue()) {
                elements.add(copy(each));
            }
            return new SequenceNode(
                    from.getTag(), true, elements, from.getFlowStyle(), from.getStartMark(), from.getEndMark());
        }
        if (node instanceof MappingNode from) {
            List<NodeTuple> tuples = new ArrayList<>(from.getValue().size());
            for (NodeTuple each : from.getValue()) {
                tuples.add(new NodeTuple(each.getKeyNode(), copy(each.getValueNode())));
            }
            return new MappingNode(
                    from.getTag(), true, tuples, from.getFlowStyle(), from.getStartMark(), from.getEndMark());
        }
        return node;
    }

    private List<NodeTuple> merged(List<NodeTuple> tuples) throws Mistakes {
        List<NodeTuple> own = new ArrayList<>();
        Map<String, NodeTuple> taken = new LinkedHashMap<>();
        for (NodeTuple tuple : tuples) {
            if (!merges(tuple)) {
                own.add(tuple);
            } else if (tuple.getValueNode() instanceof SequenceNode sequence) {
                for (Node each : sequence.getValue()) {
                    take(each, taken);
                }
            } else {
                take(tuple.getValueNode(), taken);
            }
        }
        for (NodeTuple tuple : own) {
            if (tuple.getKeyNode() instanceof ScalarNode key) {
                taken.remove(key.getValue());
            }
        }
        own.addAll(taken.values());
        return own;
    }

    private void take(Node from, Map<String, NodeTuple> into) throws Mistakes {
        if (!(from instanceof MappingNode mapping)) {
            String found = from instanceof ScalarNode scalar ? "'" + scalar.getValue() + "'" : "a list";
            String example =
                    from instanceof ScalarNode scalar && scalar.getValue().matches("[A-Za-z][\\w.-]*")
                            ? "*" + scalar.getValue()
                            : "*name";
            throw at(from, "'<<' must merge a map or a list of maps, such as <<: " + example + ", not " + found);
        }
        for (NodeTuple tuple : mapping.getValue()) {
            if (tuple.getKeyNode() instanceof ScalarNode key) {
                into.putIfAbsent(key.getValue(), tuple);
            }
        }
    }

    private static boolean merges(NodeTuple tuple) {
        return tuple.getKeyNode() instanceof ScalarNode key
                && key.isPlain()
                && key.getValue().equals(MERGE);
    }

    private Mistakes at(Node node, String message) {
        TextPosition place = TextPosition.of(node);
        return new Mistakes(name, List.of(Mistake.in(lines, name, place.line(), place.column(), 1, message)));
    }
}
