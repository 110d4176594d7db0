package dev.drydock.record.course;

import java.util.Arrays;
import org.HdrHistogram.Histogram;

/**
 * A histogram that records a value with a few instructions. It counts in the same buckets as a {@link Histogram},
 * and brings one up to date when that is read. Values are listed and then counted in batches, which keeps the counting out of
 * the compiled code of each event, and lets its cache misses overlap.
 */
final class QuickHistogram {
    private static final int BATCH = 4096;

    /** The counts are moved to the histogram at this sum, so that none overflows. */
    private static final int MOST_COUNTED = 1 << 30;

    private final Histogram histogram;

    /** Each power of two has 2^bits buckets. Values below twice that number have a bucket each. */
    private final int bits;

    /** The values that are not counted yet. */
    private long[] list = new long[BATCH / 64];

    private int listed;

    /** The values that have left the list and are not in the histogram yet, by bucket. */
    private int[] counts = {};

    /** The sum of the counts. */
    private int counted;

    /** The lowest and the highest bucket with a count. */
    private int bottom = Integer.MAX_VALUE;

    private int top = -1;

    /** The sum of the values that have left the list, added in their order. */
    private double sum;

    /** The exact extremes of those values, and how often the smallest occurs. */
    private long min = Long.MAX_VALUE;

    private long max;
    private long atMin;

    QuickHistogram(int significantDigits) {
        this.histogram = new Histogram(significantDigits);
        int exact = 0;
        while (histogram.sizeOfEquivalentValueRange(2L << exact) == 1) {
            exact++;
        }
        this.bits = exact;
    }

    /** Records a value. A negative one causes an {@link IllegalArgumentException} once its batch is counted or read. */
    void record(long value) {
        list[listed++] = value;
        if (listed == list.length) {
            makeRoom();
        }
    }

    private void makeRoom() {
        if (listed < BATCH) {
            list = Arrays.copyOf(list, 4 * listed);
        } else {
            count();
        }
    }

    /** Moves the listed values to the counts. */
    private void count() {
        if (listed == 0) {
            return;
        }
        long least = Long.MAX_VALUE;
        long most = 0;
        for (int i = 0; i < listed; i++) {
            least = Math.min(least, list[i]);
            most = Math.max(most, list[i]);
        }
        cover(least, most);
        noteExtremes(least, most);
        int[] to = counts;
        double total = sum;
        for (int i = 0; i < listed; i++) {
            to[bucketOf(list[i])]++;
            total += list[i];
        }
        sum = total;
        counted += listed;
        listed = 0;
        if (counted >= MOST_COUNTED) {
            moveCounts();
        }
    }

    /** Takes the extremes of the listed values. */
    private void noteExtremes(long least, long most) {
        max = Math.max(max, most);
        if (least <= min) {
            long count = least == min ? atMin : 0;
            for (int i = 0; i < listed; i++) {
                count += list[i] == least ? 1 : 0;
            }
            min = least;
            atMin = count;
        }
    }

    /** Makes room for the counts of these values and of those between them. */
    private void cover(long least, long most) {
        bottom = Math.min(bottom, bucketOf(checked(least)));
        top = Math.max(top, bucketOf(most));
        if (top >= counts.length) {
            // Three powers of two to spare, because the longest time usually keeps rising.
            counts = Arrays.copyOf(counts, top + (3 << bits));
        }
    }

    private static long checked(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("a time must be at least 0, not " + value + " ns");
        }
        return value;
    }

    /** Returns the exact mean; 0 without values. */
    double mean() {
        count();
        return sum / Math.max(1, size());
    }

    /** What is known of the values without rounding. */
    record Exact(long size, double sum, long min, long atMin, long max) {

        Exact plus(Exact other) {
            long least = Math.min(min, other.min);
            long atLeast = (min == least ? atMin : 0) + (other.min == least ? other.atMin : 0);
            return new Exact(size + other.size, sum + other.sum, least, atLeast, Math.max(max, other.max));
        }

        /** Returns 0 without values. */
        double mean() {
            return min == max ? (double) max : sum / Math.max(1, size);
        }
    }

    Exact exact() {
        long size = histogram().getTotalCount();
        return new Exact(size, sum, min, atMin, max);
    }

    /** Returns the number of values. */
    long size() {
        return histogram.getTotalCount() + counted + listed;
    }

    /** Returns a percentile from 1 to 100, rounded as in the histogram; 0 without values. */
    long percentile(int percent) {
        count();
        if (histogram.getTotalCount() > 0) {
            return percent == 100 ? histogram().getMaxValue() : histogram().getValueAtPercentile(percent);
        }
        long fromTop = counted - ((long) percent * counted - 1) / 100;
        for (int bucket = top; bucket >= bottom; bucket--) {
            fromTop -= counts[bucket];
            if (fromTop <= 0) {
                return lowestOf(bucket + 1) - 1;
            }
        }
        return 0;
    }

    /** Forgets all values. */
    void clear() {
        if (histogram.getTotalCount() > 0) {
            histogram.reset();
        }
        clearCounts();
        listed = 0;
        sum = 0;
        min = Long.MAX_VALUE;
        max = 0;
        atMin = 0;
    }

    /** Returns the histogram of the values so far; always the same object. */
    Histogram histogram() {
        if (counted > 0) {
            count();
            moveCounts();
        } else if (listed > 0) {
            moveList();
        }
        return histogram;
    }

    /** For a few values, a second set of counts does not pay. */
    private void moveList() {
        int largest = 0;
        long least = Long.MAX_VALUE;
        for (int i = 0; i < listed; i++) {
            sum += checked(list[i]);
            largest = list[i] > list[largest] ? i : largest;
            least = Math.min(least, list[i]);
        }
        noteExtremes(least, list[largest]);

        // The largest first, because a histogram grows by catching an exception.
        histogram.recordValueWithCount(list[largest], 1);
        list[largest] = list[--listed];
        while (listed > 0) {
            histogram.recordValueWithCount(list[--listed], 1);
        }
    }

    private void moveCounts() {
        if (counted > 0) {
            // The largest first and then the smallest, so that the histogram's size and extremes change only once.
            histogram.recordValueWithCount(lowestOf(top), counts[top]);
            for (int bucket = bottom; bucket < top; bucket++) {
                if (counts[bucket] != 0) {
                    histogram.recordValueWithCount(lowestOf(bucket), counts[bucket]);
                }
            }
            clearCounts();
        }
    }

    private void clearCounts() {
        if (counted > 0) {
            Arrays.fill(counts, bottom, top + 1, 0);
            counted = 0;
            bottom = Integer.MAX_VALUE;
            top = -1;
        }
    }

    private int bucketOf(long value) {
        int shift = 63 - bits - Long.numberOfLeadingZeros(value | 1L << bits);
        return (shift << bits) + (int) (value >> shift);
    }

    private long lowestOf(int bucket) {
        int shift = Math.max(0, (bucket >> bits) - 1);
        return (long) (bucket - (shift << bits)) << shift;
    }
}
