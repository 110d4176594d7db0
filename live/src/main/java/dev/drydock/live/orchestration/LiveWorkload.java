package dev.drydock.live.orchestration;

import dev.drydock.live.placed.StandIn;
import java.util.List;
import java.util.Optional;

/**
 * A service to run on one real engine. Times are in nanoseconds.
 *
 * @param name unique in its run
 * @param replicas at least 0
 * @param process behaviour of its process
 * @param health Docker's health check; empty for none
 * @param stopGraceNanos time from SIGTERM until it is killed
 * @param reserved resources that Swarm reserves for each replica
 * @param limits of each replica; 0 for none
 * @param restart the engine's restart policy, under Compose
 * @param after its dependencies, under Compose
 * @param terms Swarm's settings
 */
public record LiveWorkload(
        String name,
        int replicas,
        StandIn process,
        Optional<Health> health,
        long stopGraceNanos,
        Sizes reserved,
        Sizes limits,
        EngineRestart restart,
        List<After> after,
        Terms terms) {
    /** Lowest possible memory limit of a replica: a Java machine needs as much. */
    public static final long LEAST_MEMORY_BYTES = 32L << 20;

    public LiveWorkload {
        after = List.copyOf(after);
        if (replicas < 0) {
            throw new IllegalArgumentException(
                    "the number of replicas of " + name + " must be at least 0, not " + replicas);
        }
        if (limits.memoryBytes() != 0 && limits.memoryBytes() < LEAST_MEMORY_BYTES) {
            throw new IllegalArgumentException("the memory limit of " + name + " is " + (limits.memoryBytes() >> 20)
                    + " MiB, but the stand-in for its process needs at least " + (LEAST_MEMORY_BYTES >> 20)
                    + " MiB; raise or remove the limit");
        }
    }

    /** Returns a service with default settings. */
    public static LiveWorkload of(String name, int replicas, StandIn process) {
        return new LiveWorkload(
                name,
                replicas,
                process,
                Optional.empty(),
                10_000_000_000L,
                Sizes.NONE,
                Sizes.NONE,
                EngineRestart.NO,
                List.of(),
                Terms.DEFAULT);
    }

    /** Returns the same service with this number of replicas. */
    public LiveWorkload scaled(int to) {
        return new LiveWorkload(name, to, process, health, stopGraceNanos, reserved, limits, restart, after, terms);
    }

    /** Returns the same service with other settings of Swarm. */
    public LiveWorkload under(Terms others) {
        return new LiveWorkload(
                name, replicas, process, health, stopGraceNanos, reserved, limits, restart, after, others);
    }

    /**
     * Docker's health check.
     *
     * @param retries number of consecutive failures that make it unhealthy
     * @param startPeriodNanos period in which failures do not count, until the first success
     */
    public record Health(long intervalNanos, long timeoutNanos, int retries, long startPeriodNanos) {}

    /** Processors in thousandths of a core, and memory. */
    public record Sizes(long cpuMillis, long memoryBytes) {
        public static final Sizes NONE = new Sizes(0, 0);
    }

    /**
     * Docker's restart policy.
     *
     * @param policy {@code no}, {@code always}, {@code unless-stopped} or {@code on-failure}
     * @param mostRetries for {@code on-failure}; 0 for no limit
     */
    public record EngineRestart(String policy, int mostRetries) {
        public static final EngineRestart NO = new EngineRestart("no", 0);
    }

    /** A dependency: the condition that another service must satisfy before this one is started. */
    public record After(String on, Condition condition, boolean required) {}

    /** The condition of a dependency. */
    public enum Condition {
        STARTED,
        HEALTHY,
        COMPLETED
    }

    /** Swarm's settings for replacing tasks that have ended, updates and rollbacks. */
    public record Terms(boolean global, Replacement replacement, Rollout update, Rollout rollback) {
        public static final Terms DEFAULT =
                new Terms(false, new Replacement("any", 5_000_000_000L, 0, 0), Rollout.DEFAULT, Rollout.DEFAULT);
    }

    /**
     * When Swarm replaces a task that has ended.
     *
     * @param condition {@code none}, {@code on-failure} or {@code any}
     * @param mostAttempts 0 for no limit
     * @param windowNanos period in which attempts are counted; 0 for no limit
     */
    public record Replacement(String condition, long delayNanos, int mostAttempts, long windowNanos) {}

    /**
     * How Swarm replaces tasks in an update.
     *
     * @param parallelism number of tasks replaced at the same time; 0 for all
     * @param monitorNanos how long a new task is monitored
     * @param failureAction {@code pause}, {@code continue} or {@code rollback}
     * @param mostFailures share of tasks that may fail, 0 to 1
     */
    public record Rollout(
            int parallelism,
            long delayNanos,
            long monitorNanos,
            String failureAction,
            double mostFailures,
            boolean startFirst) {
        public static final Rollout DEFAULT = new Rollout(1, 0, 5_000_000_000L, "pause", 0, false);
    }
}
