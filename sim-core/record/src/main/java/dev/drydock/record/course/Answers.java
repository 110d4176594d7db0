package dev.drydock.record.course;

import dev.drydock.record.SeriesPoint;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The times of a service's requests that have ended. They are collected and then recorded in batches, which keeps the
 * histograms out of the compiled code of each event, and lets their cache misses overlap.
 */
final class Answers {
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int BATCH = 256;

    private final long warmup;
    private final long end;
    private final QuickHistogram sojourn = new QuickHistogram(SIGNIFICANT_DIGITS);
    private final QuickHistogram wait = new QuickHistogram(SIGNIFICANT_DIGITS);
    private final ServiceSeries series;
    private double sojournSum;
    private double waitSum;
    private long failed;

    /** Three words for each success that is not recorded yet: when it ended, when it arrived, how long it waited. */
    private final long[] batch = new long[3 * BATCH];

    private int filled;

    Answers(Window window) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.series = new ServiceSeries(window.intervalNanos(), end);
    }

    /** Adds a successful request. */
    void succeeded(long now, long arrived, long waited) {
        int at = filled;
        batch[at] = now;
        batch[at + 1] = arrived;
        batch[at + 2] = waited;
        filled = at + 3;
        if (filled == batch.length) {
            flush();
        }
    }

    /** Adds a request that ended without success. */
    void failed(long now, long arrived) {
        flush();
        if (now <= end) {
            series.failed(now);
        }
        failed += isMeasured(arrived) ? 1 : 0;
    }

    private boolean isMeasured(long arrived) {
        return arrived >= warmup && arrived < end;
    }

    private void flush() {
        for (int at = 0; at < filled; at += 3) {
            record(batch[at], batch[at + 1], batch[at + 2]);
        }
        filled = 0;
    }

    private void record(long now, long arrived, long waited) {
        long span = now - arrived;
        if (now <= end) {
            series.succeeded(now, span);
        }
        if (isMeasured(arrived)) {
            sojourn.record(span);
            sojournSum += span;
            wait.record(waited);
            waitSum += waited;
        }
    }

    /** Returns the number of measured requests that ended without success. */
    long failures() {
        return failed;
    }

    /** Returns the sojourn times of the measured requests that have succeeded so far. */
    Histogram sojourn() {
        flush();
        return sojourn.histogram();
    }

    /** Returns their waiting times. */
    Histogram waiting() {
        flush();
        return wait.histogram();
    }

    double sojournSum() {
        flush();
        return sojournSum;
    }

    double waitSum() {
        flush();
        return waitSum;
    }

    /** Returns the series up to a time, after which nothing more may be added. */
    List<SeriesPoint> series(long until) {
        flush();
        return series.close(until);
    }
}
