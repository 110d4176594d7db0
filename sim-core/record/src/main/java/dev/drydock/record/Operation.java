package dev.drydock.record;

/**
 * One operation of one client, from its invocation to its completion.
 *
 * @param process the client process, which executes one operation at a time, and none after an unknown outcome
 * @param intendedNanos when the load generator was due to start it; latency counts from here, so that a client that is
 *     held up does not hide the delay (coordinated omission)
 * @param invokedNanos when it started, at least {@code intendedNanos}
 * @param completedNanos when its outcome was known; {@link Long#MAX_VALUE} if that never happened
 */
public record Operation(
        int process, Action action, long intendedNanos, long invokedNanos, long completedNanos, Outcome outcome)
        implements ClientOperation {
    public Operation {
        if (invokedNanos > completedNanos || intendedNanos > invokedNanos) {
            throw new IllegalArgumentException(
                    "intended start, start and completion of an operation must be in this order, not " + intendedNanos
                            + ", " + invokedNanos + ", " + completedNanos);
        }
    }

    /** Returns the time from intended start to completion, in nanoseconds. */
    public long latencyNanos() {
        return completedNanos - intendedNanos;
    }
}
