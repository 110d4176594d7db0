package dev.drydock.record.course;

import dev.drydock.protocol.text.TimeText;

/** How long a simulated or live trial with a running start waits for its group's first leader. */
public final class LeaderPatience {
    /** Many times the longest election timeout of real systems. */
    private static final long PATIENCE_NANOS = 120_000_000_000L;
    /** A protocol whose nodes have reported no role by then has no leader to wait for. */
    private static final long ROLES_NANOS = 10_000_000_000L;

    private LeaderPatience() {}

    /** Returns the longest wait, for nodes that have reported roles or for others. */
    public static long nanos(boolean hasRoles) {
        return hasRoles ? PATIENCE_NANOS : ROLES_NANOS;
    }

    /** Returns the notice for a group that still had no leader after this time. */
    public static String exhausted(String who, long nanos) {
        return who + " had no lasting leader after " + TimeText.seconds(nanos);
    }
}
