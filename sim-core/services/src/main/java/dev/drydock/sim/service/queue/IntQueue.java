package dev.drydock.sim.service.queue;

import java.util.stream.IntStream;

/** A queue of numbers that can be read at any position. */
public final class IntQueue {
    /** Longer rings shrink, so that a backlog that moves from one queue to another is not kept twice. */
    private static final int LARGE = 1 << 20;

    private int[] ring = new int[8];
    private int head;
    private int size;

    /** Adds a number at the back. */
    public void add(int number) {
        if (size == ring.length) {
            resize(2 * size);
        }
        ring[(head + size++) & (ring.length - 1)] = number;
    }

    private void resize(int length) {
        int[] other = new int[length];
        int first = Math.min(size, ring.length - head);
        System.arraycopy(ring, head, other, 0, first);
        System.arraycopy(ring, 0, other, first, size - first);
        ring = other;
        head = 0;
    }

    /** Removes and returns the first number; there must be one. */
    public int take() {
        int first = ring[head];
        head = (head + 1) & (ring.length - 1);
        size--;
        if (ring.length > LARGE && size == ring.length / 4) {
            resize(size);
        }
        return first;
    }

    /** Returns the number at a position, from 0 at the front. */
    public int at(int position) {
        return ring[(head + position) & (ring.length - 1)];
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the numbers from the front. */
    public IntStream stream() {
        return IntStream.range(0, size).map(this::at);
    }
}
