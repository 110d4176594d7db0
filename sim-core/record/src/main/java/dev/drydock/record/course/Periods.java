package dev.drydock.record.course;

import java.util.Map;

/**
 * Periods of one kind, such as those without a leader. Each counts with its part of the measured time. If one is open when the load ends, it
 * could grow beyond all others, so their total and the longest are both lower bounds.
 */
public final class Periods {

    private final Window window;
    private long total;
    private long longest;
    private boolean open;

    /** Creates an empty tally for this part of the trial. */
    public Periods(Window window) {
        this.window = window;
    }

    /** Adds a period that has ended, perhaps only after the load. */
    public void add(long from, long until) {
        long nanos = Math.max(0, Math.min(until, window.endNanos()) - Math.max(from, window.warmupNanos()));
        total += nanos;
        longest = Math.max(longest, nanos);
        open |= from < window.endNanos() && until > window.endNanos();
    }

    /** Adds a period that has not ended. */
    public void addOpen(long from) {
        add(from, Long.MAX_VALUE);
    }

    /** Returns their total length, in nanoseconds. */
    public long total() {
        return total;
    }

    /** Returns the length of the longest, in nanoseconds. */
    public long longest() {
        return longest;
    }

    /** Returns true if one had not ended with the load. */
    public boolean isOpen() {
        return open;
    }

    /** Adds the total and the longest under these names, to the measures or, if {@link #isOpen}, to the lower bounds. */
    public void put(String ofTotal, String ofLongest, Map<String, Double> values) {
        values.put(ofTotal, (double) total);
        values.put(ofLongest, (double) longest);
    }
}
