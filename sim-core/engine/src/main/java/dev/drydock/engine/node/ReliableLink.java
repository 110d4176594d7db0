package dev.drydock.engine.node;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * One direction of a connection over a lossy link, in simulations and live runs: messages arrive once and in order. A lost
 * one is sent again when a later one is acknowledged, or else after a timeout with the limits of Linux's TCP. Acknowledgements
 * are never lost, and there is no congestion control. Times are nanoseconds, from 0. Not thread-safe.
 *
 * @param <M> the messages
 */
public abstract class ReliableLink<M> {
    /** Returned instead of a latency. */
    public static final long LOST = -1;

    private static final long MIN_TIMEOUT = 200_000_000;
    private static final long MAX_TIMEOUT = 120_000_000_000L;
    private static final int RETRIES = 15;

    private static final class Held<M> {
        private M message;
        private long sent;
        private long latency;
        private long arrival = LOST;
        private long resendAt;
    }

    /** The first message that has not got through, and all behind it. */
    private final ArrayDeque<Held<M>> held = new ArrayDeque<>();

    /** Those that were lost since anything got through. */
    private final ArrayDeque<Held<M>> unnoticed = new ArrayDeque<>();

    /** Those whose loss an acknowledgement is about to show. */
    private final ArrayDeque<Held<M>> noticed = new ArrayDeque<>();

    private long timeoutAt;
    private int timeouts;
    private long lastArrival;

    /** When the last message that had to be held arrives. */
    private long recoveredAt;

    /** Draws the latency of one transmission, or {@link #LOST}. */
    protected abstract long transmit();

    /** Returns the mean time there and back. */
    protected abstract long roundTrip();

    /** Has {@link #resend} called at this time, besides any calls that are already planned. */
    protected abstract void wakeAt(long time);

    /** Lets a message arrive at this time, which losses have put off by the given delay. */
    protected abstract void deliver(M message, long arrival, long delay);

    /** Loses a message for good, because nothing got through in all retries. */
    protected abstract void giveUp(M message);

    /**
     * Sends a message that leaves at this time, now or later.
     *
     * @return false if it has to wait for a retransmission
     */
    public final boolean send(M message, long leaves) {
        long latency = transmit();
        if (latency != LOST && held.isEmpty()) {
            lastArrival = Math.max(lastArrival, leaves + latency);
            deliver(message, lastArrival, Math.max(0, recoveredAt - leaves - latency));
            return true;
        }
        Held<M> added = new Held<>();
        added.message = message;
        added.sent = leaves;
        held.add(added);
        transmitted(added, leaves, latency);
        return false;
    }

    /** Sends again whatever is due. */
    public final void resend(long now) {
        while (!noticed.isEmpty() && noticed.peek().resendAt <= now) {
            transmitted(noticed.remove(), now, transmit());
        }
        if (!unnoticed.isEmpty() && timeoutAt <= now) {
            timeOut(now);
        }
        while (!held.isEmpty() && held.peek().arrival != LOST) {
            Held<M> first = held.remove();
            lastArrival = Math.max(lastArrival, Math.max(now, first.arrival));
            recoveredAt = lastArrival;
            deliver(first.message, lastArrival, lastArrival - first.sent - first.latency);
        }
    }

    /** Breaks the connection, and loses all that it holds. The next message opens a new one at no cost. */
    public final void reset(Consumer<M> lose) {
        unnoticed.clear();
        noticed.clear();
        timeouts = 0;
        while (!held.isEmpty()) {
            lose.accept(held.remove().message);
        }
    }

    private void timeOut(long now) {
        if (++timeouts > RETRIES) {
            reset(this::giveUp);
            return;
        }
        long latency = transmit();
        if (latency == LOST) {
            setTimeout(now);
        } else {
            transmitted(unnoticed.remove(), now, latency);
        }
    }

    private void transmitted(Held<M> message, long time, long latency) {
        long leaves = Math.max(time, message.sent);
        if (latency == LOST) {
            unnoticed.add(message);
            if (unnoticed.size() == 1) {
                setTimeout(leaves);
            }
            return;
        }
        message.latency = latency;
        message.arrival = leaves + latency;
        if (!unnoticed.isEmpty()) {
            long acknowledged = leaves + Math.min(MAX_TIMEOUT, roundTrip());
            long due = timeoutAt > leaves ? Math.min(acknowledged, timeoutAt) : acknowledged;
            while (!unnoticed.isEmpty()) {
                unnoticed.peek().resendAt = due;
                noticed.add(unnoticed.remove());
            }
            wakeAt(due);
        }
        timeouts = 0;
    }

    private void setTimeout(long from) {
        timeoutAt = from + Math.min(MAX_TIMEOUT, (Math.min(MAX_TIMEOUT, roundTrip()) + MIN_TIMEOUT) << timeouts);
        wakeAt(timeoutAt);
    }
}
