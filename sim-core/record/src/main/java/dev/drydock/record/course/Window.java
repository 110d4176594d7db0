package dev.drydock.record.course;

/**
 * The part of a trial in which measures are taken. Times are since the start of the trial.
 *
 * @param warmupNanos end of the warm-up; at least 0
 * @param endNanos end of the load; above {@code warmupNanos}
 * @param intervalNanos length of the intervals of series; above 0
 */
public record Window(long warmupNanos, long endNanos, long intervalNanos) {
    public Window {
        if (warmupNanos < 0 || endNanos <= warmupNanos) {
            throw new IllegalArgumentException("the warm-up must be at least 0 and shorter than the load");
        }
        if (intervalNanos < 1) {
            throw new IllegalArgumentException("the interval must be above 0");
        }
    }
}
