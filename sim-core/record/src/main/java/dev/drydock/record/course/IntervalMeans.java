package dev.drydock.record.course;

import java.util.ArrayList;
import java.util.List;

/** The means of a number that changes in steps, in intervals of equal length; the last interval may be shorter. */
final class IntervalMeans {
    private final long interval;
    private final long end;
    private final List<Double> means = new ArrayList<>();
    private long from;
    private long next;
    private double areaBefore;

    /** Creates the means from one time to another. */
    IntervalMeans(long start, long interval, long end) {
        this.interval = interval;
        this.end = end;
        this.from = start == 0 ? 0 : -1;
        this.next = start == 0 ? Math.min(interval, end) : start;
    }

    /**
     * Closes the intervals that have ended by now. Must be called before each change.
     *
     * @param number its value since the last change
     * @param area its integral over time up to that change
     */
    void advance(long now, long number, long changed, double area) {
        if (now >= next) {
            close(now, number, changed, area);
        }
    }

    /** Is apart from {@link #advance}, so that the compiler inlines no loop into every change. */
    private void close(long now, long number, long changed, double area) {
        while (now >= next) {
            double areaThen = area + (double) number * (next - changed);
            if (from >= 0) {
                means.add((areaThen - areaBefore) / (next - from));
            }
            areaBefore = areaThen;
            from = next;
            next = next >= end ? Long.MAX_VALUE : next + Math.min(interval, end - next);
        }
    }

    /** Returns when the next interval starts or the last one ends; {@link Long#MAX_VALUE} after that. */
    long next() {
        return next;
    }

    List<Double> means() {
        return means;
    }
}
