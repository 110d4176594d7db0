package dev.drydock.protocol;

/**
 * The name of one node of a group: {@code n1}, {@code n2} and so on.
 *
 * @param number 1 or more
 */
public record NodeId(int number) implements Comparable<NodeId> {
    public NodeId {
        if (number < 1) {
            throw new IllegalArgumentException("a node's number must be at least 1, not " + number);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(number, other.number);
    }

    /** Written out, because the generated method is slow until it is compiled, and nearly every step calls it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId node && number == node.number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return "n" + number;
    }
}
