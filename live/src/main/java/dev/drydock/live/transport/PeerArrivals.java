package dev.drydock.live.transport;

import dev.drydock.live.process.Timings;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.Frames;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.record.LiveRecord.Kind;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Passes on the messages of one peer. A peer that is about to stop sends its delayed messages early; they wait here until
 * they are due. Thread-safe.
 *
 * @param <M> the messages
 */
final class PeerArrivals<M> implements Frames.Listener {
    private final int peer;
    private final Codec<M> codec;
    private final Transport.Receiver<M> receiver;
    private final Timings oneWay;
    private final long start = System.nanoTime();
    private final PriorityQueue<Held<M>> held =
            new PriorityQueue<>(Comparator.<Held<M>>comparingLong(Held::due).thenComparingLong(Held::sequence));
    private long heldBytes;
    private long sequence;
    private boolean cut;

    /** @param due in nanoseconds since the start */
    private record Held<M>(M message, int bytes, long due, long sequence) {}

    PeerArrivals(int peer, int self, Codec<M> codec, Transport.Receiver<M> receiver) {
        this.peer = peer;
        this.codec = codec;
        this.receiver = receiver;
        this.oneWay = new Timings(Kind.ONE_WAY, "n" + peer + "->n" + self);
    }

    /** Returns the times of the messages that were not early. */
    Timings oneWay() {
        return oneWay;
    }

    @Override
    public synchronized void message(long handedOverNanos, ByteBuffer bytes) throws MalformedException {
        oneWay.add(System.nanoTime() - handedOverNanos);
        deliverDue();
        receiver.received(peer, codec.decode(bytes));
    }

    @Override
    public synchronized void early(long dueNanos, ByteBuffer bytes) throws MalformedException {
        int size = bytes.remaining();
        if (held.size() >= DelayQueue.MOST_MESSAGES || heldBytes + size > DelayQueue.MOST_BYTES) {
            // The sender's own queue would have lost it too.
            return;
        }
        held.add(new Held<>(codec.decode(bytes), size, dueNanos - start, sequence++));
        heldBytes += size;
        CompletableFuture.delayedExecutor(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::deliverDue);
    }

    private synchronized void deliverDue() {
        while (!held.isEmpty() && held.peek().due() <= System.nanoTime() - start) {
            Held<M> first = held.remove();
            heldBytes -= first.bytes();
            if (!cut) {
                receiver.received(peer, first.message());
            }
        }
    }

    /** Sets whether held messages are lost when they become due. */
    synchronized void cut(boolean isCut) {
        deliverDue();
        cut = isCut;
    }

    synchronized void loseHeld() {
        held.clear();
        heldBytes = 0;
    }
}
