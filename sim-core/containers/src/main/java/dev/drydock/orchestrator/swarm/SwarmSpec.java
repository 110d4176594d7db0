package dev.drydock.orchestrator.swarm;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** The options of Swarm in scenario files; the defaults are those of swarmkit and libnetwork. */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record SwarmSpec(
        @About(
                "number of machines with the role manager, starting with the first; or group, the members of nodes.group")
        String managers,

        @About("mean time between two heartbeats of an agent") @Range(above = 0)
        Duration heartbeat,

        @About("largest deviation from that time") @Range(min = 0)
        Duration jitter,

        @About("number of missed heartbeats after which a node counts as down") @Range(min = 1)
        int grace,

        @About("time for which the scheduler waits for another commit after each") @Range(min = 0)
        Duration commitDebounce,

        @About("longest time for which the scheduler waits for further commits")
        Duration commitDebounceLimit,

        @About("time after which the tasks of a node that is down are orphaned") @Range(above = 0)
        Duration orphanAfter,

        @About("number of ended tasks that are kept for each slot") @Range(min = 0)
        int taskHistory,

        @About("time for which changes are collected before they are sent to an agent") @Range(min = 0)
        Duration assignmentBatch,

        @About("time for which reports of agents are collected; 100 ms in swarmkit, which measured times of tasks"
                + " include")
        @Range(min = 0)
        Duration statusBatch,

        @About("one-way latency between manager and agent") @Range(min = 0)
        Duration latency,

        @About("time from a change to its commit, unless the managers are a group") @Range(min = 0)
        Duration commit,

        @About("time until every node knows that a task has started or is leaving") @Range(min = 0)
        Duration gossip,

        @About("time between the removal of a task from the load balancer and its stop") @Range(min = 0)
        Duration stopDelay,

        @About("time until the other nodes stop sending requests to the tasks of a dead one") @Range(min = 0)
        Duration suspicion) {
    /** The value of {@code managers} that selects the scenario's own group. */
    public static final String GROUP = "group";

    /** One manager that never fails, with swarmkit's own values. */
    public static final SwarmSpec DEFAULTS = new SwarmSpec(
            "1",
            Duration.ofSeconds(5),
            Duration.ofMillis(500),
            3,
            Duration.ofMillis(50),
            Duration.ofSeconds(1),
            Duration.ofHours(24),
            5,
            Duration.ofMillis(100),
            Duration.ZERO,
            Duration.ofMillis(1),
            Duration.ofMillis(1),
            Duration.ofMillis(200),
            Duration.ofSeconds(2),
            Duration.ofSeconds(5));

    /** @throws IllegalArgumentException with a message for the user */
    public SwarmSpec {
        if (!managers.equals(GROUP) && !managers.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException(
                    "managers must be a number of machines or 'group', not '" + managers + "'");
        }
        Bounds.check(
                SwarmSpec.class,
                managers,
                heartbeat,
                jitter,
                grace,
                commitDebounce,
                commitDebounceLimit,
                orphanAfter,
                taskHistory,
                assignmentBatch,
                statusBatch,
                latency,
                commit,
                gossip,
                stopDelay,
                suspicion);
        if (jitter.compareTo(heartbeat) >= 0) {
            throw new IllegalArgumentException("jitter must be shorter than heartbeat");
        }
        if (commitDebounceLimit.compareTo(commitDebounce) < 0) {
            throw new IllegalArgumentException("commitDebounceLimit must not be shorter than commitDebounce");
        }
    }

    /** True if the members of the scenario's own group are the managers. */
    public boolean byGroup() {
        return managers.equals(GROUP);
    }

    /** Returns the number of machines with the role manager if the managers are not a group; at least 1. */
    int managerCount() {
        return Math.max(1, Integer.parseInt(managers));
    }

    long debounce() {
        return commitDebounce.toNanos();
    }

    long debounceLimit() {
        return commitDebounceLimit.toNanos();
    }
}
