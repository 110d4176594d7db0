package dev.drydock.program.supervisor;

/**
 * Lets time pass for a thread that polls or yields without ever waiting, since computing alone takes none.
 *
 * <p>An event loop with a long chain of callbacks polls between them too, and must not be slowed. So a thread gets many
 * free polls at first, and few once it has used those up, until it next waits of its own accord.
 */
final class BusyLoop {
    private static final long WAIT_NANOS = 1_000_000;
    private static final long LONGEST_WAIT_NANOS = 10_000_000;

    /** A round may wait for this part of the time in which the loop has done nothing. */
    private static final int PART_OF_IDLE = 4;

    /** Waits shorter than this count as polls. */
    static final long SHORT_NANOS = 100_000;

    private static final int FREE_AT_FIRST = 500;
    private static final int FREE_WHEN_BUSY = 8;

    private int emptyPolls;
    private boolean busy;
    private long slowedUntil = -1;

    /** Returns the deadline of a wait that the thread has not asked for. */
    long slow(long now) {
        slowedUntil = now + WAIT_NANOS;
        return slowedUntil;
    }

    /** True if the deadline of this wait is from {@link #slow}. */
    boolean isSlowedBy(Wait wait) {
        return wait.deadline == slowedUntil;
    }

    /**
     * Returns how much later such a wait may end, after this time without input or output. The supervisor cannot know which time
     * the loop looks out for, so it keeps the delay in proportion, and within what a busy machine adds too.
     */
    static long slack(long idleNanos) {
        return Math.clamp(idleNanos / PART_OF_IDLE, WAIT_NANOS, LONGEST_WAIT_NANOS) - WAIT_NANOS;
    }

    /** Counts a poll that found nothing; returns true if it must wait. */
    boolean polledInVain() {
        if (emptyPolls < (busy ? FREE_WHEN_BUSY : FREE_AT_FIRST)) {
            emptyPolls++;
            return false;
        }
        busy = true;
        return true;
    }

    /** Notes that the thread has read or written something. */
    void progressed() {
        emptyPolls = 0;
    }

    /** Notes that the thread waits of its own accord. */
    void waited() {
        emptyPolls = 0;
        busy = false;
    }
}
