package dev.drydock.sim.container;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/**
 * A periodic check that a container works: Docker's HEALTHCHECK, Kubernetes' probes. Times in nanoseconds.
 *
 * @param delayNanos before the first check (Kubernetes, initialDelaySeconds); Docker's first one comes an interval
 *     after the start
 * @param timeoutNanos after which an unanswered check has failed
 * @param retries number of failures in a row that make the container unhealthy (failureThreshold)
 * @param successes number of successes in a row that make it healthy (successThreshold); 1 in Docker
 * @param startPeriodNanos in which failures do not count (Docker), until the first success
 * @param startIntervalNanos between checks within the start period
 * @param queued true if it waits in the queue of the service that runs in the container
 * @param deep true if it fails while one of the container's {@linkplain Behaviour#needs needs} is not met
 */
public record HealthCheck(
        @About(value = "Time before the first check.", byDefault = "0s") @Range(min = 0)
        long delayNanos,

        @About(value = "Time between checks.", byDefault = "30s") @Range(above = 0)
        long intervalNanos,

        @About(value = "How long a check waits for its answer.", byDefault = "30s") @Range(above = 0)
        long timeoutNanos,

        @About(value = "Failures in a row that make the container unhealthy.", byDefault = "3") @Range(min = 1)
        int retries,

        @About(value = "Successes in a row that make it healthy.", byDefault = "1") @Range(min = 1)
        int successes,

        @About(value = "Time after the start in which failures do not count.", byDefault = "0s") @Range(min = 0)
        long startPeriodNanos,

        @About(value = "Time between checks in the start period.", byDefault = "5s") @Range(above = 0)
        long startIntervalNanos,

        @About(
                value = "Whether it waits in the server's queue; false if it has a port or a thread of its own.",
                byDefault = "true")
        boolean queued,

        @About(value = "Whether it fails while something in ready.needs is missing.", byDefault = "true")
        boolean deep) {
    private static final long SECOND = 1_000_000_000L;

    /** Docker's defaults: every 30 s, 30 s for an answer, 3 failures in a row. */
    public static final HealthCheck DOCKER = new HealthCheck(0, 30 * SECOND, 30 * SECOND, 3, 1, 0, 5 * SECOND);
    /** Kubernetes' defaults: every 10 s, 1 s for an answer, 3 failures in a row. */
    public static final HealthCheck KUBERNETES = new HealthCheck(0, 10 * SECOND, SECOND, 3, 1, 0, 10 * SECOND);

    /** @throws IllegalArgumentException with a sentence for the user */
    public HealthCheck {
        Bounds.check(
                HealthCheck.class,
                delayNanos,
                intervalNanos,
                timeoutNanos,
                retries,
                successes,
                startPeriodNanos,
                startIntervalNanos,
                queued,
                deep);
    }

    /** Creates a check that is queued and deep. */
    public HealthCheck(
            long delayNanos,
            long intervalNanos,
            long timeoutNanos,
            int retries,
            int successes,
            long startPeriodNanos,
            long startIntervalNanos) {
        this(
                delayNanos,
                intervalNanos,
                timeoutNanos,
                retries,
                successes,
                startPeriodNanos,
                startIntervalNanos,
                true,
                true);
    }

    /** Returns a check with the same times that is answered in another way. */
    public HealthCheck answered(boolean inQueue, boolean deeply) {
        return new HealthCheck(
                delayNanos,
                intervalNanos,
                timeoutNanos,
                retries,
                successes,
                startPeriodNanos,
                startIntervalNanos,
                inQueue,
                deeply);
    }
}
