package dev.drydock.live.service;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The only upper bound on real time in tests. It ends a test that hangs, and is far longer than a busy machine needs.
 * It also stands in for time limits of the product that a test is not about.
 */
public final class HangGuard {
    public static final int MILLIS = 120_000;
    public static final long NANOS = MILLIS * 1_000_000L;
    public static final Duration DURATION = Duration.ofMillis(MILLIS);

    private static final long LONGEST_PAUSE_NANOS = 10_000_000;

    private HangGuard() {}

    /** A test of a time limit that some requests must miss and others must meet. */
    @FunctionalInterface
    public interface Attempt {
        /** Returns false if the machine was too slow for the limit; fails if the product did something wrong. */
        boolean run(long limitNanos) throws Exception;
    }

    /** Waits until a condition holds; returns false if it never does. */
    public static boolean eventually(BooleanSupplier condition) {
        long start = System.nanoTime();
        for (long pause = 500_000; !condition.getAsBoolean(); pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
            if (System.nanoTime() - start > NANOS) {
                return false;
            }
            LockSupport.parkNanos(pause);
        }
        return true;
    }

    /** Waits until a condition holds, and fails if it never does. */
    public static void await(String what, BooleanSupplier condition) {
        if (!eventually(condition)) {
            throw new AssertionError("waited " + DURATION.toSeconds() + " s for " + what);
        }
    }

    /** Runs an attempt with a short time limit, and doubles the limit until the machine is fast enough for it. */
    public static void withGrowingLimit(long firstNanos, Attempt attempt) throws Exception {
        for (long limit = firstNanos; !attempt.run(limit); limit *= 2) {
            if (limit > NANOS / 4) {
                throw new AssertionError("the attempt failed even with a limit of " + limit / 1_000_000 + " ms");
            }
        }
    }
}
