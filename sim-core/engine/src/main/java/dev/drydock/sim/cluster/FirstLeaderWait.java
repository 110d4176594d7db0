package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Leadership;
import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Decides how long a trial waits for its group to have a lasting leader. */
public final class FirstLeaderWait {
    /** Many times the longest election timeout of real systems. */
    private static final long PATIENCE_NANOS = 120_000_000_000L;
    /** A protocol whose nodes have reported no role by then has no leader to wait for. */
    private static final long ROLES_NANOS = 10_000_000_000L;

    private final Simulation prelude;
    private final Leadership leadership;
    private final BooleanSupplier majorityRuns;
    /** When a majority was first seen to run; -1 until then. */
    private long since = -1;

    FirstLeaderWait(Simulation prelude, Leadership leadership, BooleanSupplier majorityRuns) {
        this.prelude = prelude;
        this.leadership = leadership;
        this.majorityRuns = majorityRuns;
    }

    /** Returns true while a leader is missing and may still come. The wait for containers is not the group's. */
    boolean goesOn() {
        if (!majorityRuns.getAsBoolean()) {
            return false;
        }
        since = since < 0 ? prelude.now() : since;
        return !leadership.hasLastingLeader(prelude.now())
                && prelude.now() - since < patienceNanos(leadership.hasRoles());
    }

    /** Returns the longest wait, for nodes that have reported roles or for others. */
    public static long patienceNanos(boolean hasRoles) {
        return hasRoles ? PATIENCE_NANOS : ROLES_NANOS;
    }

    /** Returns the notice for a group that still had no leader after this time. */
    public static String leaderless(String who, long nanos) {
        return who + " had no lasting leader after " + TimeText.seconds(nanos);
    }

    /** Says what was missing, if the wait ended without it. */
    List<String> inVain(String who) {
        if (!leadership.hasRoles() || leadership.hasLastingLeader(prelude.now())) {
            return List.of();
        }
        return List.of(
                majorityRuns.getAsBoolean()
                        ? leaderless(who, prelude.now())
                        : "no majority of " + who + " was running");
    }
}
