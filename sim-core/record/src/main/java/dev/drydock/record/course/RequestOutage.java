package dev.drydock.record.course;

/** The longest time from a moment at which a request was waiting until the next success of any. Failures do not end it. */
final class RequestOutage {
    private static final long NONE = Long.MAX_VALUE;

    private final long warmup;
    private final long end;
    private long since = NONE;
    private long longest;

    RequestOutage(long warmup, long end) {
        this.warmup = warmup;
        this.end = end;
    }

    void began(long now) {
        since = Math.min(since, now);
    }

    void succeeded(long now, boolean othersWait) {
        if (now <= end) {
            longest = Math.max(longest, until(now));
            since = othersWait ? now : NONE;
        }
    }

    /** Returns its length within the measured time. */
    long nanos() {
        return Math.max(longest, until(end));
    }

    /** Returns true if it had not ended with the load. */
    boolean isOpen() {
        return until(end) > longest;
    }

    private long until(long now) {
        return now - Math.max(since, warmup);
    }
}
