package dev.drydock.paxos;

import dev.drydock.protocol.NodeId;
import java.util.List;

/** Operations on the short immutable lists in the states of nodes. */
public final class Lists {
    private Lists() {}

    /** Returns an immutable list with one more element at its end. */
    @SuppressWarnings("unchecked") // it holds only elements
    public static <E> List<E> plus(List<E> list, E element) {
        int size = list.size();
        if (size < 2) {
            return size == 0 ? List.of(element) : List.of(list.get(0), element);
        }
        Object[] longer = new Object[size + 1];
        for (int place = 0; place < size; place++) {
            longer[place] = list.get(place);
        }
        longer[size] = element;
        return (List<E>) List.of(longer);
    }

    /** Returns an immutable list with another element at an index, {@code 0 <= index < list.size()}. */
    @SuppressWarnings("unchecked") // it holds only elements
    public static <E> List<E> with(List<E> list, int index, E element) {
        if (list.size() == 1) {
            return List.of(element);
        }
        Object[] changed = list.toArray();
        changed[index] = element;
        return (List<E>) List.of(changed);
    }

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
