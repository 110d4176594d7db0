package dev.drydock.sim.cluster;

import dev.drydock.record.course.LeaderPatience;
import dev.drydock.record.course.Leadership;
import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Decides how long a trial waits for its group to have a lasting leader. */
final class FirstLeaderWait {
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
                && prelude.now() - since < LeaderPatience.nanos(leadership.hasRoles());
    }

    /** Says what was missing, if the wait ended without it. */
    List<String> inVain(String who) {
        if (!leadership.hasRoles() || leadership.hasLastingLeader(prelude.now())) {
            return List.of();
        }
        return List.of(
                majorityRuns.getAsBoolean()
                        ? LeaderPatience.exhausted(who, prelude.now())
                        : "no majority of " + who + " was running");
    }
}
