package dev.drydock.check;

import java.util.Arrays;

/**
 * For each value, the remaining operations that relate to it in one way, in a fixed order. Stored as doubly linked
 * lists, from which operations are removed and to which they are restored in reverse order.
 */
final class ByValue {
    /** Later than every event. */
    static final int NEVER = Integer.MAX_VALUE;

    private final int[] next;
    private final int[] previous;
    /** The event of each operation that determines its position in the lists. */
    private final int[] event;

    /**
     * Creates empty lists for operations with these events; the heads of the lists follow the operations in the arrays.
     */
    ByValue(int[] event, int values) {
        this.event = event;
        next = new int[event.length + values];
        previous = new int[event.length + values];
        for (int head = event.length; head < next.length; head++) {
            next[head] = head;
            previous[head] = head;
        }
    }

    /** Appends an operation to a value's list. */
    void append(int value, int operation) {
        int head = event.length + value;
        previous[operation] = previous[head];
        next[operation] = head;
        restore(operation);
    }

    void lift(int operation) {
        next[previous[operation]] = next[operation];
        previous[next[operation]] = previous[operation];
    }

    /** Restores the operation that was removed last. */
    void restore(int operation) {
        next[previous[operation]] = operation;
        previous[next[operation]] = operation;
    }

    /** Returns the event of the first remaining operation for a value, or {@link #NEVER}. */
    int first(int value) {
        int operation = next[event.length + value];
        return operation < event.length ? event[operation] : NEVER;
    }

    /** Returns the operations in ascending order of their events. */
    static int[] inOrder(int[] event) {
        long[] pairs = new long[event.length];
        for (int i = 0; i < event.length; i++) {
            pairs[i] = ((long) event[i] << 32) | i;
        }
        Arrays.sort(pairs);
        int[] operations = new int[pairs.length];
        for (int i = 0; i < pairs.length; i++) {
            operations[i] = (int) pairs[i];
        }
        return operations;
    }
}
