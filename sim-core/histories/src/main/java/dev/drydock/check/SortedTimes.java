package dev.drydock.check;

/** Searches times in ascending order, of which several may be equal. */
public final class SortedTimes {
    private SortedTimes() {}

    /** Returns how many of the times are earlier than the given one. */
    public static int before(long[] sorted, long time) {
        return before(sorted, sorted.length, time);
    }

    /** Like the other method, for the first {@code size} times. */
    static int before(long[] sorted, int size, long time) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
