package dev.drydock.record;

/**
 * The clients' results in one interval of a run. An operation counts in the interval in which it completed.
 *
 * @param fromNanos the start of the interval
 * @param ok number of operations that succeeded
 * @param failed number of operations that certainly did not take effect
 * @param unknown number of operations with an unknown outcome
 * @param p50Nanos median latency of the successful ones; 0 if there were none
 * @param meanNanos mean latency of the successful ones; 0 if there were none
 * @param delay what held up the slowest successful one, such as {@code the node that was asked was down; the client
 *     tried again after its time-out of 2 s}; null if nothing did, or if it is unknown
 */
public record SeriesPoint(
        long fromNanos,
        long ok,
        long failed,
        long unknown,
        long p50Nanos,
        long p99Nanos,
        long maxNanos,
        double meanNanos,
        String delay) {

    /** Creates an interval without a known delay. */
    public SeriesPoint(
            long fromNanos,
            long ok,
            long failed,
            long unknown,
            long p50Nanos,
            long p99Nanos,
            long maxNanos,
            double meanNanos) {
        this(fromNanos, ok, failed, unknown, p50Nanos, p99Nanos, maxNanos, meanNanos, null);
    }
}
