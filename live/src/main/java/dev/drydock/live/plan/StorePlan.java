package dev.drydock.live.plan;

import java.util.SortedMap;

/**
 * The settings of a real system that takes the place of a group's nodes and serves its workload.
 *
 * @param name by which {@code --system} chooses it
 * @param heartbeatNanos interval between a leader's heartbeats
 * @param timeoutNanos shortest silence of the leader after which a node starts an election
 * @param preVote true if a node asks whether it could win before it starts one
 * @param options a value for each option of the system
 */
public record StorePlan(
        String name, long heartbeatNanos, long timeoutNanos, boolean preVote, SortedMap<String, String> options)
        implements SystemPlan {
    /** Returns true if an option has this value. */
    public boolean has(String option, String value) {
        return value.equals(options.get(option));
    }
}
