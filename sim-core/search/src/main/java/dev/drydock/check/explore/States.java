package dev.drydock.check.explore;

import java.util.Arrays;

/** A list of states of the group, packed one after the other. {@link Moves} says what the numbers of a state mean. */
final class States {
    /** The number in {@link Paths} of the first state; the others follow it. */
    int first;

    int[] numbers;
    private int[] ends;
    private int size;

    States() {
        this(1 << 10, 1 << 6);
    }

    private States(int numbers, int states) {
        this.numbers = new int[numbers];
        ends = new int[states];
    }

    void add(int[] from, int start, int length) {
        int end = start(size) + length;
        if (end > numbers.length) {
            numbers = Arrays.copyOf(numbers, end + end / 8);
        }
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, 2 * size);
        }
        System.arraycopy(from, start, numbers, end - length, length);
        ends[size++] = end;
    }

    int size() {
        return size;
    }

    int start(int state) {
        return state == 0 ? 0 : ends[state - 1];
    }

    int length(int state) {
        return ends[state] - start(state);
    }

    void clear() {
        size = 0;
    }

    /** Returns an empty list with room for as much as this one holds. */
    States alike() {
        return new States(start(size), size);
    }
}
