package dev.drydock.engine.node;

import java.util.Arrays;

/**
 * Effects of a node that are held back until its journal is durable up to a certain write. They leave in the order of
 * their writes, and first in, first out for the same write. Stored in a ring buffer, so that no memory is allocated for
 * an effect.
 */
final class HeldEffects {
    private long[] writes = new long[16];

    /** Two entries for each effect: the receiver, then the content. */
    private Object[] pairs = new Object[2 * 16];

    private int head;
    private int size;

    /** Adds an effect that must wait until a write is durable. */
    void add(long write, Object receiver, Object content) {
        if (size == writes.length) {
            grow();
        }
        int mask = writes.length - 1;
        int at = (head + size) & mask;
        // Only behind a blocking disk does an effect wait for an earlier write than those before it.
        while (at != head && writes[(at - 1) & mask] > write) {
            int before = (at - 1) & mask;
            writes[at] = writes[before];
            System.arraycopy(pairs, 2 * before, pairs, 2 * at, 2);
            at = before;
        }
        writes[at] = write;
        pairs[2 * at] = receiver;
        pairs[2 * at + 1] = content;
        size++;
    }

    /** Returns true if the oldest effect can be carried out once this write is durable. */
    boolean isReady(long durable) {
        return size > 0 && writes[head] <= durable;
    }

    /** Returns the receiver of the oldest effect. */
    Object receiver() {
        return pairs[2 * head];
    }

    /** Returns the content of the oldest effect. */
    Object content() {
        return pairs[2 * head + 1];
    }

    /** Removes the oldest effect. */
    void remove() {
        pairs[2 * head] = null;
        pairs[2 * head + 1] = null;
        head = (head + 1) & (writes.length - 1);
        size--;
    }

    void clear() {
        Arrays.fill(pairs, null);
        size = 0;
    }

    /** Doubles the size of the full ring; the part before the head moves behind the rest. */
    private void grow() {
        int length = writes.length;
        writes = Arrays.copyOf(writes, 2 * length);
        pairs = Arrays.copyOf(pairs, 4 * length);
        System.arraycopy(writes, 0, writes, length, head);
        System.arraycopy(pairs, 0, pairs, 2 * length, 2 * head);
        Arrays.fill(pairs, 0, 2 * head, null);
    }
}
