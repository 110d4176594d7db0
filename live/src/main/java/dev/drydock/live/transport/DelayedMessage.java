package dev.drydock.live.transport;

/**
 * A message waiting to be sent.
 *
 * @param type of the message, for counting
 * @param bytes the message
 * @param handedOverNanos when the protocol sent it, by {@link System#nanoTime}
 * @param dueNanos when it is written to the connection
 * @param sequence order of messages that are due at the same time
 */
@SuppressWarnings("ArrayRecordComponent") // never compared by its bytes
record DelayedMessage(Class<?> type, byte[] bytes, long handedOverNanos, long dueNanos, long sequence)
        implements Comparable<DelayedMessage> {

    boolean isDue(long nowNanos) {
        return dueNanos - nowNanos <= 0;
    }

    @Override
    public int compareTo(DelayedMessage other) {
        int byTime = Long.signum(dueNanos - other.dueNanos);
        return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
}
