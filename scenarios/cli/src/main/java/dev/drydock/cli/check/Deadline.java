package dev.drydock.cli.check;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A time limit that has begun. */
record Deadline(long startNanos, Duration limit) implements BooleanSupplier {
    private static final Duration MIN_TO_EXPLAIN = Duration.ofSeconds(2);
    private static final Duration MAX_TO_EXPLAIN = Duration.ofSeconds(20);

    static Deadline in(Duration limit) {
        return new Deadline(System.nanoTime(), limit);
    }

    /** Returns a limit for a search that only adds a detail. */
    static Deadline brief() {
        return in(MIN_TO_EXPLAIN);
    }

    static Deadline longest() {
        return in(MAX_TO_EXPLAIN);
    }

    Duration left() {
        return limit.minusNanos(System.nanoTime() - startNanos);
    }

    /** Returns a limit for the explanation of a verdict: the remaining time, or a short minimum. */
    Deadline toExplain() {
        return in(Duration.ofNanos(Math.clamp(left().toNanos(), MIN_TO_EXPLAIN.toNanos(), MAX_TO_EXPLAIN.toNanos())));
    }

    /** Returns true if the time is up, or {@link HeapWatch} has given up this thread's work. */
    @Override
    public boolean getAsBoolean() {
        return System.nanoTime() - startNanos > limit.toNanos()
                || Thread.currentThread().isInterrupted();
    }
}
