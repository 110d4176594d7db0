package dev.drydock.record.course;

import java.util.Arrays;

/** Finds what sorting the first times of an array would show, in linear time. Times are not negative, and get reordered. */
final class Ranks {
    /** Up to here, a double holds every whole number, so a sum does not depend on its order. */
    private static final double EXACT = 0x1p53;

    /** After this many partitions the pivots are taken to be bad, and the rest is sorted. */
    private static final int MOST_ROUNDS = 64;

    private Ranks() {}

    /** Returns the time of a rank, from 1 for the shortest, by quickselect. */
    static long select(long[] times, int size, int rank) {
        int from = 0;
        int until = size;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            long pivot = times[rank - 1];
            int shorter = partition(times, from, until, pivot);
            if (rank <= shorter) {
                until = shorter;
            } else {
                from = partition(times, shorter, until, pivot + 1);
                if (rank <= from) {
                    return pivot;
                }
            }
        }
        Arrays.sort(times, from, until);
        return times[rank - 1];
    }

    /** Moves the times below a bound to the front and returns where they end, without a branch to mispredict. */
    private static int partition(long[] times, int from, int until, long bound) {
        int end = from;
        for (int i = from; i < until; i++) {
            long time = times[i];
            times[i] = times[end];
            times[end] = time;
            end += (int) ((time - bound) >>> 63);
        }
        return end;
    }

    /** Returns the mean, which does not depend on the order; 0 without times. */
    static double mean(long[] times, int size) {
        double sum = sum(times, size);
        if (sum >= EXACT) {
            Arrays.sort(times, 0, size);
            sum = sum(times, size);
        }
        return size == 0 ? 0 : sum / size;
    }

    private static double sum(long[] times, int size) {
        double sum = 0;
        for (int i = 0; i < size; i++) {
            sum += (double) times[i];
        }
        return sum;
    }
}
