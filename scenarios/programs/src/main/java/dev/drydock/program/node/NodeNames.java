package dev.drydock.program.node;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.NodeNaming;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The ids by which programs know the nodes. Maelstrom counts from n0, and programs rely on it: they make n0 the leader, or
 * use the number as an index.
 *
 * @param count of the nodes
 */
public record NodeNames(int count, NodeNaming naming) {

    /** Returns a node's id in messages. */
    public String id(NodeId node) {
        return naming.of(node);
    }

    /** Returns all nodes in the order of their ids. */
    public List<NodeId> nodes() {
        int from = naming.zero() > 0 ? 0 : 1;
        return IntStream.range(from, from + count)
                .mapToObj(number -> new NodeId(number == 0 ? count : number))
                .toList();
    }

    /** Returns all ids, in order. */
    public List<String> ids() {
        return nodes().stream().map(this::id).toList();
    }

    /** Returns the node with an id. */
    public Optional<NodeId> node(String id) {
        int number = 0;
        for (int i = 1; i < id.length(); i++) {
            number = 10 * number + id.charAt(i) - '0';
        }
        number = number == 0 ? naming.zero() : number;
        return id.startsWith("n")
                        && number >= 1
                        && number <= count
                        && naming.of(number).equals(id)
                ? Optional.of(new NodeId(number))
                : Optional.empty();
    }
}
