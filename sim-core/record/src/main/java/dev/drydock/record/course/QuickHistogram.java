package dev.drydock.record.course;

import java.util.Arrays;
import org.HdrHistogram.Histogram;

/**
 * A histogram that records a value with a few instructions. It counts in the same buckets as a {@link Histogram},
 * and brings one up to date when that is read.
 */
final class QuickHistogram {
    /** For this number of values, a second set of counts does not pay. */
    private static final int FEW = 500;

    private final Histogram histogram;
    /** Each power of two has 2^bits buckets. Values below twice that number have a bucket each. */
    private final int bits;
    /** The values that are not in the histogram yet, by bucket. */
    private long[] counts = {};

    private boolean pending;

    /** The first values; those from {@link #moved} on are not in the histogram yet. */
    private final long[] first = new long[FEW];

    private int listed;
    private int moved;

    QuickHistogram(int significantDigits) {
        this.histogram = new Histogram(significantDigits);
        int exact = 0;
        while (histogram.sizeOfEquivalentValueRange(2L << exact) == 1) {
            exact++;
        }
        this.bits = exact;
    }

    /** Records a value, which must not be negative. */
    void record(long value) {
        int shift = 63 - bits - Long.numberOfLeadingZeros(value | 1L << bits);
        int bucket = (shift << bits) + (int) (value >> shift);
        if (value < 0 || bucket >= counts.length) {
            recordBeyond(value, bucket);
        } else {
            counts[bucket]++;
            pending = true;
        }
    }

    /** Records a value for which there is no count yet. */
    private void recordBeyond(long value, int bucket) {
        if (value < 0) {
            throw new IllegalArgumentException("a time must be at least 0, not " + value + " ns");
        }
        if (listed < FEW) {
            first[listed++] = value;
        } else {
            counts = Arrays.copyOf(counts, ((bucket >> bits) + 1) << bits);
            record(value);
        }
    }

    /** Returns the histogram of the values so far; always the same object. */
    Histogram histogram() {
        // The largest first, because a histogram grows by catching an exception.
        Arrays.sort(first, moved, listed);
        for (int place = listed - 1; place >= moved; place--) {
            histogram.recordValue(first[place]);
        }
        moved = listed;
        if (pending) {
            int top = counts.length - 1;
            while (counts[top] == 0) {
                top--;
            }
            // The largest first and then the smallest, so that the histogram's size and extremes change only once.
            move(top);
            for (int bucket = 0; bucket < top; bucket++) {
                if (counts[bucket] != 0) {
                    move(bucket);
                }
            }
            pending = false;
        }
        return histogram;
    }

    private void move(int bucket) {
        int shift = Math.max(0, (bucket >> bits) - 1);
        histogram.recordValueWithCount((long) (bucket - (shift << bits)) << shift, counts[bucket]);
        counts[bucket] = 0;
    }
}
