package dev.drydock.record.course;

/**
 * Determines when the first stable leader was elected: one that leads for at least {@value #LASTS_NANOS} nanoseconds,
 * or until the end of the load. A leader that is deposed at once, by a candidate that had not yet heard of it, has no
 * followers. Ongaro's AvailSim, which produced the figures in chapter 9 of his dissertation, does not count such a
 * leader either.
 */
final class LastingLeader {
    /** Heartbeats are far more frequent, so any node that would depose a new leader has done so within this time. */
    static final long LASTS_NANOS = 1_000_000_000;

    private static final long NEVER = -1;

    private long end;
    private long first = NEVER;
    private long since = NEVER;
    private long term = NEVER;

    /**
     * @param end end of the load
     */
    LastingLeader(long end) {
        this.end = end;
    }

    /** Moves the end of the load. */
    void endsAt(long nanos) {
        end = nanos;
    }

    /** Returns true if the present leader has led long enough to count as lasting. */
    boolean lasts(long now) {
        return since != NEVER && now - since >= LASTS_NANOS;
    }

    /** Records that there is a leader of this term, which may be the same as before. */
    void start(long now, long itsTerm) {
        if (itsTerm != term) {
            end(now);
            since = now;
            term = itsTerm;
        }
    }

    /** Records that there is no leader. */
    void end(long now) {
        if (since != NEVER && since < end && first == NEVER && (now - since >= LASTS_NANOS || now >= end)) {
            first = since;
        }
        since = NEVER;
        term = NEVER;
    }

    /** Returns when the lasting leader was elected, once the load has ended; -1 if there was none. */
    long first() {
        return first == NEVER && since < end ? since : first;
    }
}
