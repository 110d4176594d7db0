package dev.drydock.record;

import dev.drydock.protocol.NodeId;
import java.util.Comparator;

/**
 * The names that people see for the nodes of a group. Nodes are numbered from 1, but programs for Maelstrom count from n0,
 * and so does all that is said about them: their last node is called n0, and the others keep their numbers.
 *
 * @param zero the number of the node that is called n0; 0 if there is none
 */
public record NodeNaming(int zero) {
    public static final NodeNaming FROM_ONE = new NodeNaming(0);
    public static final String N0 = "n0";

    /** The order of names in a list: n0, n2, n10. */
    public static final Comparator<String> ORDER =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** Returns the name of the node with a number, from 1. */
    public String of(int number) {
        return number == zero ? N0 : "n" + number;
    }

    public String of(NodeId node) {
        return of(node.number());
    }

    /** Returns the name of a node that is given as {@code n5}. Other names, such as those of clients, stay. */
    public String of(String numbered) {
        return zero > 0 && numbered.equals("n" + zero) ? N0 : numbered;
    }

    /** Returns the names of a whole group, such as {@code n0 to n4}. */
    public String range(int count) {
        int first = zero > 0 ? 0 : 1;
        return "n" + first + (count == 1 ? "" : " to n" + (first + count - 1));
    }
}
