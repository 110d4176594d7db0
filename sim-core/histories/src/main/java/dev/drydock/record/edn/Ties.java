package dev.drydock.record.edn;

import java.util.function.IntToLongFunction;

/** The times that were moved, so that events with equal times keep the order of their lines. */
final class Ties {
    private final Columns.Longs moved = new Columns.Longs();
    private final Columns.Longs given = new Columns.Longs();
    private int size;

    /** Adds a time, which must be later than all others. */
    void add(long movedTime, long givenTime) {
        moved.set(size, movedTime);
        given.set(size++, givenTime);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns what the file has for the time of an event. */
    long given(long time) {
        int at = firstAtLeast(moved::get, size, time);
        return at < size && moved.get(at) == time ? given.get(at) : time;
    }

    /** Returns the first position in ascending numbers whose number is not below a bound. */
    static int firstAtLeast(IntToLongFunction numbers, int size, long bound) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (numbers.applyAsLong(middle) < bound) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
