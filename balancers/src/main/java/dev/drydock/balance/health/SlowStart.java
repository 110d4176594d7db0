package dev.drydock.balance.health;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.time.Duration;
import org.apache.commons.math3.util.FastMath;

/**
 * Slow start: the weight of a new server grows over a window (Envoy, "Slow start mode"), as weight * max(minimumWeight,
 * timeFactor^(1 / aggression)) with timeFactor = max(time since its start, 1 ms) / window. The minimum of 1 ms is from
 * Envoy's code; its documentation says 1 s.
 */
public record SlowStart(
        @About(value = "Time until a new server has its full weight.", byDefault = "30s") @Range(above = 0)
        Duration window,

        @About(value = "1 for linear growth; with higher values the weight grows faster at first.", byDefault = "1")
        @Range(above = 0)
        double aggression,

        @About(value = "Share of its weight that a new server starts with.", byDefault = "10%", unit = Unit.SHARE)
        double minimumWeight) {
    private static final long MILLISECOND = 1_000_000;
    /** Keeps a weight above 0 if the power underflows. */
    private static final double LEAST = 1e-9;

    /** Number of weight changes during a window. */
    private static final int STEPS = 50;

    public SlowStart {
        Bounds.check(SlowStart.class, window, aggression, minimumWeight);
    }

    /** Returns the share of its full weight that a server has at this time after its start, above 0 and at most 1. */
    double factorAfter(long sinceNanos) {
        long windowNanos = window.toNanos();
        if (sinceNanos >= windowNanos) {
            return 1;
        }
        double time = Math.max(sinceNanos, MILLISECOND) / (double) windowNanos;
        return Math.min(1, Math.max(Math.max(minimumWeight, LEAST), FastMath.pow(time, 1 / aggression)));
    }

    /** Returns the time between weight changes, at least 1 ms: ticks go on throughout a run, however short the window is. */
    long stepNanos() {
        return Math.max(MILLISECOND, window.toNanos() / STEPS);
    }
}
