package dev.drydock.balance.health;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.time.Duration;

/**
 * Options of a balancer's active health checks (Envoy, "Health checking"). Checks queue like requests, so that an overloaded
 * server fails them, as a real one does.
 */
public record CheckOptions(
        @About(
                "Time from the end of one check of a server to the next; a newly listed server is checked at once, and again at a random time within the interval.")
        @Range(above = 0)
        Duration interval,

        @About("Time-out of a check.") @Range(above = 0) Duration timeout,

        @About(
                "Number of consecutive checks without an answer after which a server is unhealthy; an error makes it unhealthy at once, unless errorsCount is true.")
        @Range(min = 1)
        int unhealthyThreshold,

        @About("Number of consecutive passed checks after which it is healthy again; a new server needs one.")
        @Range(min = 1)
        int healthyThreshold,

        @About("How long a core of speed 1 works on a check, which queues like any request.") @Range(min = 0)
        long costNanos,

        @About("Whether only a successful answer passes a check; otherwise any answer does, so that a server whose"
                + " every request fails looks healthy.")
        boolean deep,

        @About("Whether an error only counts towards unhealthyThreshold, as with HAProxy's fall or Envoy's"
                + " retriable_statuses.")
        boolean errorsCount) {
    public static final CheckOptions DEFAULTS = new CheckOptions(Duration.ofSeconds(1), Duration.ofMillis(500), 3, 2);

    public CheckOptions {
        Bounds.check(
                CheckOptions.class,
                interval,
                timeout,
                unhealthyThreshold,
                healthyThreshold,
                costNanos,
                deep,
                errorsCount);
    }

    /** Checks in which an error makes a server unhealthy at once. */
    public CheckOptions(
            Duration interval,
            Duration timeout,
            int unhealthyThreshold,
            int healthyThreshold,
            long costNanos,
            boolean deep) {
        this(interval, timeout, unhealthyThreshold, healthyThreshold, costNanos, deep, false);
    }

    /** Deep checks that take servers no time. */
    public CheckOptions(Duration interval, Duration timeout, int unhealthyThreshold, int healthyThreshold) {
        this(interval, timeout, unhealthyThreshold, healthyThreshold, 0, true);
    }
}
