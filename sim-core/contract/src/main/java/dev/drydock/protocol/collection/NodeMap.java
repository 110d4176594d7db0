package dev.drydock.protocol.collection;

import dev.drydock.protocol.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An immutable map from the nodes of a group to values, for a few nodes; iterated in the order in which the nodes were
 * given. A change copies one small array.
 *
 * @param <V> the values, immutable and not null
 */
public final class NodeMap<V> {
    private static final int SPARE = 4;

    private final List<NodeId> nodes;

    /** For each low number of a node, its index plus 1; 0 if it is not in the map. Shared by all versions. */
    private final int[] places;

    private final Object[] values;

    private NodeMap(List<NodeId> nodes, int[] places, Object[] values) {
        this.nodes = nodes;
        this.places = places;
        this.values = values;
    }

    /** Creates a map with the same value for each of these nodes. */
    public static <V> NodeMap<V> of(List<NodeId> nodes, V value) {
        Object[] values = new Object[nodes.size()];
        Arrays.fill(values, value);
        int[] places = new int[2 * values.length + SPARE];
        for (int place = values.length - 1; place >= 0; place--) {
            if (nodes.get(place).number() < places.length) {
                places[nodes.get(place).number()] = place + 1;
            }
        }
        return new NodeMap<>(List.copyOf(nodes), places, values);
    }

    /** Returns the nodes. */
    public List<NodeId> nodes() {
        return nodes;
    }

    /** Returns the number of nodes. */
    public int size() {
        return values.length;
    }

    /**
     * Returns the value at an index, {@code 0 <= place < size()}.
     */
    @SuppressWarnings("unchecked") // only values are ever stored
    public V valueAt(int place) {
        return (V) values[place];
    }

    /** Returns the index of a node; -1 if it is not in the map. */
    public int placeOf(NodeId node) {
        return node.number() < places.length ? places[node.number()] - 1 : nodes.indexOf(node);
    }

    /** Returns the value of a node; empty if the node is not in the map. */
    public Optional<V> get(NodeId node) {
        int place = placeOf(node);
        return place < 0 ? Optional.empty() : Optional.of(valueAt(place));
    }

    /**
     * Returns this map with another value for a node.
     *
     * @throws IllegalArgumentException if the node is not in the map
     */
    public NodeMap<V> with(NodeId node, V value) {
        int place = placeOf(node);
        if (place < 0) {
            throw new IllegalArgumentException(node + " is not among " + nodes);
        }
        Object[] changed = copyOfValues();
        changed[place] = value;
        return new NodeMap<>(nodes, places, changed);
    }

    /** Returns this map with each value replaced; the same map if {@code change} returned the same objects. */
    @SuppressWarnings("ReferenceEquality") // only saves copies: an equal value of its own is merely copied
    public NodeMap<V> map(BiFunction<NodeId, V, V> change) {
        Object[] changed = values;
        for (int place = 0; place < values.length; place++) {
            V value = change.apply(nodes.get(place), valueAt(place));
            if (value != values[place]) {
                changed = changed == values ? copyOfValues() : changed;
                changed[place] = value;
            }
        }
        return changed == values ? this : new NodeMap<>(nodes, places, changed);
    }

    private Object[] copyOfValues() {
        Object[] copy = new Object[values.length];
        System.arraycopy(values, 0, copy, 0, copy.length);
        return copy;
    }

    /** Returns the number of values that satisfy a condition. */
    public int count(Function<V, Boolean> so) {
        int count = 0;
        for (int place = 0; place < values.length; place++) {
            count += so.apply(valueAt(place)) ? 1 : 0;
        }
        return count;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NodeMap<?> map && nodes.equals(map.nodes) && Arrays.equals(values, map.values);
    }

    @Override
    public int hashCode() {
        return 31 * nodes.hashCode() + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int place = 0; place < values.length; place++) {
            text.append(place == 0 ? "" : ", ")
                    .append(nodes.get(place))
                    .append('=')
                    .append(values[place]);
        }
        return text.append('}').toString();
    }
}
