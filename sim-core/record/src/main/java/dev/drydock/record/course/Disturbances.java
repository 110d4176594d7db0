package dev.drydock.record.course;

import dev.drydock.record.Verdict;

/**
 * When a group was last disturbed: a node stopped or came back, another fault began or ended, or the operator asked or was
 * answered. A fault that finds nothing to do disturbs nothing.
 */
public final class Disturbances {
    private final long end;
    private long last = -1;
    private long lastOfLoad = -1;

    /** Starts without any, for a load that ends at this time. */
    public Disturbances(long end) {
        this.end = end;
    }

    /** Records one. */
    public void add(long now) {
        last = Math.max(last, now);
        lastOfLoad = last < end ? last : lastOfLoad;
    }

    /** Returns the time of the last; -1 if there was none. */
    public long last() {
        return last;
    }

    /** Returns the time of the last before the end of the load; -1 if there was none. */
    public long lastOfLoad() {
        return lastOfLoad;
    }

    /** Returns the time of the last, except for those after the load and its last operation. */
    public long lastFollowed(OperationStats operations) {
        return last >= end && operations.waiting().lastEnd() <= last ? lastOfLoad : last;
    }

    /**
     * Returns the verdict of {@link ClientProgress}. What happens after the load and its last operation takes no evidence away.
     * It may have ended a hindrance, so the evidence must do with and without one.
     */
    public Verdict progress(OperationStats operations, boolean hindered, String disturbance, long loadEnd) {
        if (lastFollowed(operations) < last) {
            Verdict earlier = new ClientProgress(lastOfLoad, true, disturbance).verdict(operations, loadEnd);
            if (earlier.status() == Verdict.Status.HELD
                    && operations.stallAfter(lastOfLoad).isEmpty()) {
                return earlier;
            }
        }
        return new ClientProgress(last, hindered, disturbance).verdict(operations, loadEnd);
    }
}
