package dev.drydock.record.course;

import java.util.Arrays;
import java.util.BitSet;

/** When operations waited and which were answered, to find outages and to judge progress. */
final class Waiting {
    private long[] starts = new long[64];
    private long[] ends = new long[64];
    private final BitSet answered = new BitSet();
    private int size;

    /**
     * The longest period from a moment at which an operation was waiting until the next answer to any. It does not end
     * when clients give up.
     *
     * @param open true if it had not ended with the load
     */
    record Outage(long nanos, boolean open) {}

    /** Records the end of an operation; operations must be added in order of their ends. */
    void add(long start, long end, boolean isAnswered) {
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
        }
        starts[size] = start;
        ends[size] = end;
        answered.set(size++, isAnswered);
    }

    /** Returns the longest outage between two times. From time 0, the wait for the very first answer is none. */
    Outage longest(long from, long until) {
        int first = answered.nextSetBit(0);
        long since = from == 0 && first >= 0 && ends[first] < until ? ends[first] : from;
        Outage longest = new Outage(0, false);
        long earliest = Long.MAX_VALUE;
        long nextAnswer = Long.MAX_VALUE;
        for (int i = size - 1; i >= 0; i--) {
            nextAnswer = answered.get(i) ? ends[i] : nextAnswer;
            earliest = Math.min(earliest, starts[i]);
            if (i == 0 || answered.get(i - 1)) {
                long begins = Math.max(Math.max(earliest, since), i == 0 ? 0 : ends[i - 1]);
                long nanos = Math.min(nextAnswer, until) - begins;
                longest = nanos > longest.nanos() ? new Outage(nanos, nextAnswer > until) : longest;
            }
        }
        return longest;
    }

    /** Returns the mean number of operations that were waiting between two times. */
    double meanNumber(long from, long until) {
        double area = 0;
        for (int i = size - 1; i >= 0 && ends[i] > from; i--) {
            area += Math.max(0, Math.min(ends[i], until) - Math.max(starts[i], from));
        }
        return area / (until - from);
    }

    /** Returns the number of operations that were answered after a time. */
    long answeredAfter(long time) {
        long count = 0;
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += answered.get(i) ? 1 : 0;
        }
        return count;
    }

    /** Returns the number of operations that were given up, and spent most of their time after a time. */
    long givenUpAfter(long time) {
        long count = 0;
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += !answered.get(i) && ends[i] - time > time - starts[i] ? 1 : 0;
        }
        return count;
    }

    /** Returns when an operation was last answered; -1 if none was. */
    long lastAnswer() {
        return answered.isEmpty() ? -1 : ends[answered.length() - 1];
    }

    /** Returns the number of operations that began after a time. */
    long begunAfter(long time) {
        long count = 0;
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += starts[i] > time ? 1 : 0;
        }
        return count;
    }
}
