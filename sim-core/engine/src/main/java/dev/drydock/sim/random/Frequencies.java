package dev.drydock.sim.random;

import java.util.Arrays;

/** One of several values, with a probability proportional to its count. */
final class Frequencies implements Distribution {
    private static final long LARGEST_SUM = 1L << 62;

    private final long[] values;
    /** Cumulative counts up to and including each value. */
    private final long[] upTo;

    private final double mean;
    private final double variance;

    Frequencies(long[] values, long[] counts) {
        Checks.require(values.length == counts.length, "there must be as many counts as values", counts.length);
        this.values = values.clone();
        this.upTo = new long[counts.length];
        long all = 0;
        double sum = 0;
        for (int i = 0; i < counts.length; i++) {
            Checks.require(values[i] >= 0 && values[i] <= LONGEST, "an empirical time must be 0 to 2^61 ns", values[i]);
            Checks.require(
                    counts[i] >= 0 && counts[i] <= LARGEST_SUM - all,
                    "counts must be at least 0 and add up to at most 2^62",
                    counts[i]);
            all += counts[i];
            upTo[i] = all;
            sum += (double) values[i] * counts[i];
        }
        Checks.require(all > 0, "an empirical distribution needs at least one value", "none");
        this.mean = sum / all;
        double squares = 0;
        for (int i = 0; i < counts.length; i++) {
            squares += (values[i] - mean) * (values[i] - mean) * counts[i];
        }
        this.variance = squares / all;
    }

    @Override
    public long sample(RandomStream random) {
        long draw = random.nextLong(upTo[upTo.length - 1]);
        int low = 0;
        int high = upTo.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (draw < upTo[middle]) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return values[low];
    }

    @Override
    public double mean() {
        return mean;
    }

    @Override
    public double variance() {
        return variance;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Frequencies that
                && Arrays.equals(values, that.values)
                && Arrays.equals(upTo, that.upTo);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(values) + Arrays.hashCode(upTo);
    }

    @Override
    public String toString() {
        return "Frequencies[" + values.length + " values, mean=" + mean + "]";
    }
}
