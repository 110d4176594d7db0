package dev.drydock.record.course;

import java.util.SortedMap;
import java.util.TreeMap;

/** What protocols and policies count for measures of their own. */
public final class Counts {
    private final SortedMap<String, Long> sums = new TreeMap<>();

    /**
     * Adds to a count.
     *
     * @throws IllegalArgumentException if the amount is negative
     */
    public void add(String name, long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("the amount counted for " + name + " must be at least 0, not " + amount);
        }
        sums.merge(name, amount, Long::sum);
    }

    /** Starts again from 0, and remembers what has been counted at all. */
    public void reset() {
        sums.replaceAll((name, sum) -> 0L);
    }

    /** Returns the counts so far, by name. */
    public SortedMap<String, Long> sums() {
        return new TreeMap<>(sums);
    }
}
