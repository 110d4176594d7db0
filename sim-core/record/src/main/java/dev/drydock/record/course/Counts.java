package dev.drydock.record.course;

import java.util.SortedMap;
import java.util.TreeMap;

/** What protocols and policies count for measures of their own. */
public final class Counts {
    /** Each sum is in an array of one, so that counting allocates nothing. */
    private final SortedMap<String, long[]> sums = new TreeMap<>();

    /**
     * Adds to a count.
     *
     * @throws IllegalArgumentException if the amount is negative
     */
    public void add(String name, long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("the amount counted for " + name + " must be at least 0, not " + amount);
        }
        sums.computeIfAbsent(name, first -> new long[1])[0] += amount;
    }

    /** Starts again from 0, and remembers what has been counted at all. */
    public void reset() {
        sums.values().forEach(sum -> sum[0] = 0);
    }

    /** Returns the counts so far, by name. */
    public SortedMap<String, Long> sums() {
        SortedMap<String, Long> copy = new TreeMap<>();
        sums.forEach((name, sum) -> copy.put(name, sum[0]));
        return copy;
    }
}
