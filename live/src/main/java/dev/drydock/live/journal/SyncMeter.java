package dev.drydock.live.journal;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Collects a journal's statistics, and times its syncs, which it can slow down. One thread writes; any thread may read.
 */
final class SyncMeter {
    private static final int DIGITS = 3;

    /** How soon a sync in progress notices another speed. */
    private static final long LOOK_NANOS = 5_000_000;

    private final ConcurrentHistogram syncNanos = new ConcurrentHistogram(DIGITS);
    private final ConcurrentHistogram batches = new ConcurrentHistogram(DIGITS);
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong checkpoints = new AtomicLong();
    private volatile double slowness = 1;

    /** Makes syncs take this many times as long from now on, also the rest of one in progress. */
    void slow(double factor) {
        if (!(factor >= 1 && factor < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("the slowdown factor of a disk must be at least 1, not " + factor);
        }
        slowness = factor;
    }

    /** Syncs a segment to which this number of records was appended. */
    void sync(SegmentWriter segment, int records) throws IOException {
        long start = System.nanoTime();
        segment.sync();
        long end = stretch(start, System.nanoTime());
        syncs.incrementAndGet();
        writes.addAndGet(records);
        syncNanos.recordValue(end - start);
        batches.recordValue(records);
    }

    /** Counts a segment that was created and synced since a time of {@link System#nanoTime}. */
    void created(long start) {
        stretch(start, System.nanoTime());
        syncs.incrementAndGet();
    }

    /** Counts a durable checkpoint. */
    void checkpointed() {
        checkpoints.incrementAndGet();
    }

    /** Counts bytes that were written. */
    void wrote(long count) {
        bytes.addAndGet(count);
    }

    /** Returns all statistics so far. */
    JournalMeasures measures() {
        return new JournalMeasures(
                writes.get(), bytes.get(), syncs.get(), checkpoints.get(), syncNanos.copy(), batches.copy());
    }

    /** Waits until a sync would end on the slow disk, whose speed may change meanwhile. Returns that time. */
    private long stretch(long start, long end) {
        double factor = slowness;
        double left = (end - start) * (1 - 1 / factor);
        long now = end;
        while (left > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos((long) Math.min(left * factor, LOOK_NANOS));
            long before = now;
            now = System.nanoTime();
            left -= (now - before) / factor;
            factor = slowness;
        }
        return now;
    }
}
