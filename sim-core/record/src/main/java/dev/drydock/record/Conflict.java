package dev.drydock.record;

import java.util.List;

/**
 * The few operations of a trial that show why its history is not linearizable.
 *
 * @param key the key that all of them concern
 * @param operations in order of invocation, with shortened values
 * @param culprit position of the operation that saw a wrong value
 * @param order positions of operations, in an order that explains everything seen before; may be empty
 */
public record Conflict(String key, List<Operation> operations, int culprit, List<Integer> order) {
    public Conflict {
        operations = List.copyOf(operations);
        order = List.copyOf(order);
    }
}
