package dev.drydock.record.course;

/** The time from the largest backlog of a queue until it is nearly gone. With many consumers or with latency, it is never quite 0. */
final class CatchUpTime {
    /** Number of waiting messages for each busy consumer that still counts as having caught up. */
    private static final int USUAL_BACKLOG = 5;

    private final long end;
    private long changed;
    /** When the consumers were last up to date. */
    private long behindSince;

    private long peak;
    private long peakAt;
    /** Negative until the backlog has gone after its peak. */
    private long nanos;

    CatchUpTime(long from, long end) {

        this.end = end;
        this.changed = from;
        this.behindSince = from;
    }

    /** Notes the backlog and the number of busy consumers since the last call. */
    void lasted(long backlog, long busy, long now) {
        if (now <= changed || changed >= end) {
            return;
        }
        if (backlog <= 1) {
            behindSince = now;
        }
        if (backlog > peak) {
            peak = backlog;
            peakAt = changed;
            nanos = -1;
        } else if (nanos < 0 && 100 * backlog <= peak && backlog <= USUAL_BACKLOG * busy) {
            nanos = changed - peakAt;
        }
        changed = now;
    }

    boolean hasEnded() {
        return nanos >= 0;
    }

    /** Returns the time so far. Under overload the backlog has no peak, so it counts from when the consumers fell behind. */
    long nanos(boolean overloaded) {
        return hasEnded() ? nanos : end - (overloaded ? Math.min(peakAt, behindSince) : peakAt);
    }
}
