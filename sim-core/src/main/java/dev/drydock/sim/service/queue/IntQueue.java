package dev.drydock.sim.service.queue;

import java.util.stream.IntStream;

/** A queue of numbers that can be read at any position. */
public final class IntQueue {
    private int[] ring = new int[8];
    private int head;
    private int size;

    /** Adds a number at the back. */
    public void add(int number) {
        if (size == ring.length) {
            int[] larger = new int[2 * size];
            System.arraycopy(ring, head, larger, 0, size - head);
            System.arraycopy(ring, 0, larger, size - head, head);
            ring = larger;
            head = 0;
        }
        ring[(head + size++) & (ring.length - 1)] = number;
    }

    /** Removes and returns the first number; there must be one. */
    public int take() {
        int first = ring[head];
        head = (head + 1) & (ring.length - 1);
        size--;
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
