package dev.drydock.cli.check;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Gives up work that has outgrown the heap. Java throws its own error only when a collection frees nothing, which can take
 * hundreds of full collections.
 */
final class HeapWatch {
    private static final long POLL_MILLIS = 50;

    /** What the old generation holds. Beyond that, every collection is a full one. */
    private static final double FULL_SHARE = 2.0 / 3;

    private static final double PAUSED_SHARE = 1.0 / 3;
    private static final long MIN_MILLIS = 1000;
    private static final int MIN_COLLECTIONS = 5;

    /** The full collections of the serial collector, the parallel one and G1. */
    private static final Set<String> FULL = Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");

    /** The totals of full collections at one moment. */
    record Totals(long millis, long pausedMillis, long collections) {
        static Totals now() {
            long paused = 0;
            long collections = 0;
            for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
                if (FULL.contains(each.getName())) {
                    paused += each.getCollectionTime();
                    collections += each.getCollectionCount();
                }
            }
            return new Totals(System.nanoTime() / 1_000_000, paused, collections);
        }
    }

    /** The start of the period that is being judged; null while the heap has room. */
    private Totals start;

    /**
     * Returns the result of work, which runs in a thread of its own.
     *
     * @throws OutOfMemoryError if the heap stays full and full collections take a third of the time; the work is then
     *     interrupted, but not awaited
     */
    static <T> T call(Supplier<T> work) {
        HeapWatch watch = new HeapWatch();
        return call(work, () -> watch.isThrashing(usedShare(), Totals::now));
    }

    static <T> T call(Supplier<T> work, BooleanSupplier isThrashing) {
        FutureTask<T> task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().name("check").start(task);
        try {
            while (true) {
                try {
                    return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException working) {
                    if (isThrashing.getAsBoolean()) {
                        throw new OutOfMemoryError("full collections free too little");
                    }
                }
            }
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Error error -> throw error;
                case RuntimeException problem -> throw problem;
                default -> throw new IllegalStateException(e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was stopped", e);
        } finally {
            task.cancel(true);
        }
    }

    /** Returns the share of the heap that is in use, including garbage. */
    static double usedShare() {
        Runtime runtime = Runtime.getRuntime();
        return (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
    }

    /** Judges the next sample. It reads the totals only for a full heap, because their classes are slow to load. */
    boolean isThrashing(double usedShare, Supplier<Totals> totals) {
        if (usedShare < FULL_SHARE) {
            start = null;
            return false;
        }
        Totals now = totals.get();
        if (start == null || now.collections() == start.collections()) {
            start = now;
        }
        long millis = now.millis() - start.millis();
        if (millis < MIN_MILLIS || now.collections() - start.collections() < MIN_COLLECTIONS) {
            return false;
        }
        long paused = now.pausedMillis() - start.pausedMillis();
        start = now;
        return paused > PAUSED_SHARE * millis;
    }
}
