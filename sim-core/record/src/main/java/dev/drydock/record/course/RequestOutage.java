package dev.drydock.record.course;

/** Follows the longest {@link Outage} in constant memory. */
final class RequestOutage {

    private final long warmup;
    private final long end;
    private long since = Outage.NEVER;
    private Outage longest = Outage.NONE;

    RequestOutage(long warmup, long end) {
        this.warmup = warmup;
        this.end = end;
    }

    void began(long now) {
        since = Math.min(since, now);
    }

    void succeeded(long now, boolean othersWait) {
        longest = longest.with(Math.max(since, warmup), now, end);
        since = othersWait ? now : Outage.NEVER;
    }

    /** Returns the result, once no more answers come. */
    Outage longest() {
        return longest.with(Math.max(since, warmup), Outage.NEVER, end);
    }
}
