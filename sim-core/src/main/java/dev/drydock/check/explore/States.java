package dev.drydock.check.explore;

import java.util.Arrays;

/** A list of states of the group, packed one after the other. {@link Moves} says what the numbers of a state mean. */
final class States {
    /** The number in {@link Paths} of the first state; the others follow it. */
    final int first;

    int[] numbers;
    private int[] ends;
    private int size;

    States() {
        this(0, new int[1 << 10], new int[1 << 6], 0);
    }

    private States(int first, int[] numbers, int[] ends, int size) {
        this.first = first;
        this.numbers = numbers;
        this.ends = ends;
        this.size = size;
    }

    void add(int[] from, int start, int length) {
        int end = start(size) + length;
        if (end > numbers.length) {
            numbers = Arrays.copyOf(numbers, Math.max(end, 2 * numbers.length));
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

    /** Returns a copy without room for more, whose first state has this number. */
    States packed(int firstNumber) {
        return new States(firstNumber, Arrays.copyOf(numbers, start(size)), Arrays.copyOf(ends, size), size);
    }
}
