package dev.drydock.protocol.collection;

import dev.drydock.protocol.NodeId;
import java.util.List;

/** Searches the short lists of nodes in the states of protocols. */
public final class NodeLists {
    private NodeLists() {}

    /** Whether a node is in a list. Takes constant time if the list is n1, n2, n3 and so on up to that node. */
    public static boolean has(List<NodeId> nodes, NodeId node) {
        int number = node.number();
        if (number <= nodes.size() && nodes.get(number - 1).number() == number) {
            return true;
        }
        for (int place = 0; place < nodes.size(); place++) {
            if (nodes.get(place).number() == number) {
                return true;
            }
        }
        return false;
    }
}
