package dev.drydock.record.course;

/** The crashes of one version of a workload. Decides whether they are a crash loop that still goes on. */
public final class CrashSeries {
    /** Fewer crashes than this may be bad luck. */
    private static final int LOOP = 3;

    /** A loop is over once there was no crash for this many times the longest gap between two. */
    private static final int GAPS = 2;

    private int count;
    private long last;
    private long longestGap;
    private String cause = "";

    /**
     * Adds a crash.
     *
     * @param how a clause, such as {@code a container ended with code 1}
     */
    public void add(long nanos, String how) {
        longestGap = count == 0 ? 0 : Math.max(longestGap, nanos - last);
        count++;
        last = nanos;
        cause = how;
    }

    public int count() {
        return count;
    }

    /** Returns how the last crash came about. */
    public String cause() {
        return cause;
    }

    /**
     * Returns true if there were several crashes, and nothing shows that they are over.
     *
     * @param unresolved true if their cause is known to remain, or replicas are still missing
     */
    public boolean goesOn(long nowNanos, boolean unresolved) {
        return count >= LOOP && (unresolved || nowNanos - last <= GAPS * longestGap);
    }
}
